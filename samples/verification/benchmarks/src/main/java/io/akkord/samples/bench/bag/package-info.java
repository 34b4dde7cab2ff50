/** The benchmark of bags. For the command line; one thread. */
package io.akkord.samples.bench.bag;
