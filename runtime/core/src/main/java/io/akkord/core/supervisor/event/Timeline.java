package io.akkord.core.supervisor.event;

import io.akkord.api.internal.bytes.PackedReader;
import io.akkord.api.internal.bytes.PackedWriter;
import io.akkord.core.graph.TokenMarks;
import java.util.Arrays;

/** What a graph has recorded about losses of its journal, and its present branch. See {@link GraphEvent.TimelineEntered} for the components. */
public record Timeline(long id, long branch, TokenMarks marks, boolean hasLostWork, String loss) {

    public static final Timeline FIRST = new Timeline(0, 0, TokenMarks.NONE, false, "");

    public static final int NO_MARK = -1;

    /** Whether the graph has never seen a journal that may have lost commits. */
    public boolean isFirst() {
        return marks.isEmpty();
    }

    /** Whether there is anything to tell workers or to keep in a snapshot. */
    public boolean hasBranched() {
        return !isFirst() || branch != 0;
    }

    public Timeline after(GraphEvent.TimelineEntered event) {
        return new Timeline(
                event.timeline(),
                event.branch(),
                event.firstTask() == NO_MARK ? marks : marks.with(event.firstTask(), event.mark()),
                event.hasLostWork(),
                event.loss());
    }

    /** A dispatch proves that the lost work has been discarded. */
    public Timeline afterDispatch() {
        return hasLostWork ? new Timeline(id, branch, marks, false, loss) : this;
    }

    public void writeTo(PackedWriter out) {
        out.ints(marks.firstTasks());
        Arrays.stream(marks.marks()).forEach(out::fixedLong);
        out.fixedLong(id).fixedLong(branch).oneByte(hasLostWork ? 1 : 0).text(loss);
    }

    public static Timeline readFrom(PackedReader in) {
        int[] firstTasks = in.ints();
        TokenMarks marks = new TokenMarks(
                firstTasks,
                Arrays.stream(firstTasks).mapToLong(task -> in.fixedLong()).toArray());
        return new Timeline(in.fixedLong(), in.fixedLong(), marks, in.oneByte() == 1, in.text());
    }
}
