/** Queries on worker processes whose answers are checked: those of TPC-H, and a join larger than memory. For the command line. */
package io.akkord.samples.tpch;
