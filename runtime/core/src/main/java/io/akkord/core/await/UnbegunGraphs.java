package io.akkord.core.await;

import io.akkord.api.GraphStatus;

/** How a status says that its graph waits for code before any of its operations has run. Another graph can then take its place. */
public final class UnbegunGraphs {
    private static final String SENTENCE = ". No operation of the graph has run yet";

    private UnbegunGraphs() {}

    /** The message of such a graph. */
    public static String message(String waitsFor) {
        return waitsFor + SENTENCE;
    }

    public static boolean isOne(GraphStatus status) {
        return status.state() == GraphStatus.State.RUNNING
                && status.message().filter(text -> text.endsWith(SENTENCE)).isPresent();
    }
}
