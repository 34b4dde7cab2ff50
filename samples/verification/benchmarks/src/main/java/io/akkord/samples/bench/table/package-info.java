/** The benchmark of tables. For the command line. */
package io.akkord.samples.bench.table;
