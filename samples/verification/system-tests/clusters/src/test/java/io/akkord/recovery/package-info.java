/**
 * One cluster runs a program of every feature at once, and is hit by each kind of fault in turn. To test that a new feature
 * survives crashes, add a constant to {@link io.akkord.recovery.Feature}; do not start another cluster.
 */
package io.akkord.recovery;
