package io.akkord.core.message;

import java.util.Optional;

/**
 * What a node or a client says of itself when it meets another, before they exchange anything else.
 *
 * @param protocol number of all that it sends and understands: builds with the same one fit, whatever their releases are
 * @param release version of Akkord; empty if it is not known
 */
public record Build(int protocol, String release) {

    /** One that says nothing of itself: the first release does not. */
    public static final Build SILENT = new Build(1, "");

    /**
     * Why this build and another must exchange nothing, and what to do; empty if they may.
     *
     * @param name of who has this build, such as "this client"
     * @param otherName of who has the other one, such as "the cluster at host:port"
     */
    public Optional<String> refusal(String name, String otherName, Build other) {
        return protocol == other.protocol
                ? Optional.empty()
                : Optional.of(name + " is " + this + ", but " + otherName + " is " + other
                        + ". All nodes and clients of a cluster need the same protocol: use the release that the"
                        + " cluster runs, or upgrade the cluster. To upgrade, take a backup, stop all nodes, replace"
                        + " Akkord on all nodes and clients, and start the nodes; the graphs then resume");
    }

    @Override
    public String toString() {
        return "Akkord" + (release.isEmpty() ? "" : " " + release) + " (protocol " + protocol + ")";
    }
}
