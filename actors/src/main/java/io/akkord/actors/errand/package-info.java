/**
 * A supervisor's dealings with what lies outside of its graph: signals, results of other graphs, the runs of a schedule. For the
 * supervisor's thread, but for the child actors that ask other graphs.
 */
package io.akkord.actors.errand;
