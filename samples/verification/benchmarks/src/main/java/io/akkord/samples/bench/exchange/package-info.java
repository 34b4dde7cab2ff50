/** Measures how the cost of an exchange depends on its width. Only the command line imports it, and it runs in one thread. */
package io.akkord.samples.bench.exchange;
