/**
 * The benchmark of durable steps: Akkord and DBOS take turns, each in a JVM of its own. Only the command line imports it, and
 * one thread runs it.
 */
package io.akkord.samples.bench.steps;
