/** Examples of tables. Nobody imports them; for any thread. */
package io.akkord.samples.tables;
