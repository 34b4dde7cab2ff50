package io.akkord.actors.membership;

/**
 * Names of the two parts of a cluster, which Akka calls data centres and lets decide on their members apart. Workers and clients
 * are one of their own, so that what they can or cannot reach says nothing about coordinators.
 */
public final class DataCentres {

    /** Akka's default. */
    public static final String COORDINATORS = "default";

    /** Of nodes that are no coordinators. */
    public static final String WORKERS = "workers";

    private DataCentres() {}
}
