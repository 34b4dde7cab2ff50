package io.akkord.recovery;

import io.akkord.api.Session;

/**
 * What the program of a feature is given.
 *
 * @param name for its graph, by which a restarted program finds it again
 * @param isRestart whether the program died with the cluster and now runs for the second time
 */
record Run(Session session, String name, Gate gate, Fault fault, boolean isRestart) {}
