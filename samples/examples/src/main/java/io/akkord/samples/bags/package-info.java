/** Examples of bags. For benchmarks, from any thread. */
package io.akkord.samples.bags;
