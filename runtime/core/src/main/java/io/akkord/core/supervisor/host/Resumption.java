package io.akkord.core.supervisor.host;

import java.util.Optional;

/** Says which unfinished graphs of earlier programs wait until somebody asks for them. By default none does. */
public interface Resumption {
    Resumption AUTOMATIC = new Resumption() {};

    /** Returns why an unfinished graph does not resume by itself. */
    default Optional<String> pauseOf(String graph) {
        return Optional.empty();
    }

    /** The graph is not unfinished, so it belongs to this program if it is submitted or retried from now on. */
    default void begins(String graph) {}

    /** A client has asked for the graph, which belongs to this program from now on. */
    default void want(String graph) {}
}
