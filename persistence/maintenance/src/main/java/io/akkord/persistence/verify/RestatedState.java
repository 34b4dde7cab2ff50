package io.akkord.persistence.verify;

import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.state.GraphState;
import java.io.ByteArrayOutputStream;
import java.util.Optional;

/** Joins the pieces in which a compaction records the state of a graph. All pieces of one state are in one commit. */
final class RestatedState {

    private final ByteArrayOutputStream pieces = new ByteArrayOutputStream();

    /** Returns the state if this piece completes it. */
    Optional<GraphState> add(GraphEvent.GraphRestated piece) {
        pieces.writeBytes(piece.state());
        if (!piece.last()) {
            return Optional.empty();
        }
        byte[] snapshot = pieces.toByteArray();
        pieces.reset();
        return Optional.of(GraphState.fromSnapshot(snapshot));
    }
}
