package io.akkord.core.supervisor.state;

import io.akkord.core.graph.CallId;
import io.akkord.core.graph.GraphSegment;
import io.akkord.core.graph.growth.Decided;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What clients have sent of a graph: its segments, and the parts of one that is not complete. Part of the truth. */
public final class SubmittedParts {

    /**
     * Tasks that a task has returned, that its body has called for, or that a choice has brought.
     *
     * @param call null unless they were called for
     * @param decision null unless they come of a choice
     * @param tasks as they were recorded
     * @param after how many segments had been sent before
     */
    record Grown(int task, @Nullable CallId call, @Nullable Decided decision, byte[] tasks, int after) {}

    final List<GraphSegment> segments = new ArrayList<>();
    final List<Grown> growths = new ArrayList<>();
    final List<byte[]> parts = new ArrayList<>();
    long partsSequence;
    long digest;
    long lastExtension;

    /** The submission and its extensions, in order. */
    public List<GraphSegment> segments() {
        return Collections.unmodifiableList(segments);
    }

    /** Parts that have arrived of what is not complete. */
    public List<byte[]> parts() {
        return Collections.unmodifiableList(parts);
    }

    /** What the parts belong to: 0 for the submission, else the number of the extension. */
    public long partsSequence() {
        return partsSequence;
    }

    /** Of the submission's joined parts. */
    public long digest() {
        return digest;
    }

    /** Number of the last extension that is complete; 0 if there is none. */
    public long lastExtension() {
        return lastExtension;
    }
}
