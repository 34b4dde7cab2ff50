package io.akkord.core.graph;

/** The version of stored data and of the protocol. Nodes and clients of one cluster all have the same. */
public final class FormatVersion {

    /** The only one that this build speaks, and in which it submits graphs and keeps journals. */
    public static final int CURRENT = 5;

    private FormatVersion() {}
}
