package io.akkord.core.graph;

/**
 * The version of a cluster says which stored formats and messages its nodes may write. It is raised only when every node
 * understands the new ones, so that a cluster can be upgraded while it runs, and rolled back until then.
 */
public final class ClusterVersion {

    /** The version of a cluster that has never been raised. */
    public static final int OLDEST = 2;

    /** Replays are checked, time limits and retries are recorded, and operations have fingerprints of their own code. */
    public static final int CHECKED_REPLAY = 3;

    /** The highest version that this build understands. */
    public static final int NEWEST = CHECKED_REPLAY;

    private ClusterVersion() {}

    /** The refusal of a feature that needs the newest version. */
    public static String lacking(String feature) {
        return "the cluster's version is too old for " + feature
                + "; once all its nodes run this release, run: akkord upgrade";
    }
}
