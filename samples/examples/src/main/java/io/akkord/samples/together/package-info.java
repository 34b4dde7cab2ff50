/** Tasks that share a limit and a lock. For readers; any thread. */
package io.akkord.samples.together;
