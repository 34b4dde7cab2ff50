/** Graphs that wait: for a person, for the night, for what another graph has published. For any thread. */
package io.akkord.samples.waiting;
