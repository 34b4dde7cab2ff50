package io.akkord.core.name;

import io.akkord.api.GraphId;
import io.akkord.api.GraphStatus;
import io.akkord.api.internal.UnicodeText;
import io.akkord.core.graph.CodeComparison;
import io.akkord.core.graph.GraphSegment;
import io.akkord.core.graph.Provenance;
import io.akkord.core.graph.SegmentCodec;
import io.akkord.core.space.RetentionPolicy;
import io.akkord.core.supervisor.ResultQueries;
import io.akkord.core.supervisor.Summaries;
import io.akkord.core.supervisor.TaskResult;
import io.akkord.core.supervisor.WorkerSessions;
import io.akkord.core.supervisor.state.GraphView;
import io.akkord.core.supervisor.state.StatusReport;
import io.akkord.core.supervisor.state.SubmissionHash;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What stays of a named graph when its history is pruned: enough to recognise the same submission, and to answer it
 * without running anything.
 *
 * @param status at the graph's end
 * @param code its {@link CodeComparison#hash}
 * @param provenance empty if its client has not said
 * @param outputs in the order of their submission; empty if there were more than {@link #MOST_OUTPUTS}
 */
public record NameRecord(
        GraphStatus status,
        long endedMillis,
        SubmissionHash content,
        long code,
        Optional<Provenance> provenance,
        Optional<Map<String, Output>> outputs) {

    /** A graph with more outputs keeps none of them. */
    public static final int MOST_OUTPUTS = 100;

    /** The most bytes of values that are kept of one graph. */
    public static final int MOST_VALUE_BYTES = 4096;

    /** The most chars of the outputs' names together, and of a message. */
    private static final int MOST_CHARS = 4096;

    /** What is known of one output. */
    public sealed interface Output {

        /** The encoded value. */
        record Value(byte[] bytes) implements Output {}

        record Failed(TaskResult.Failed failure) implements Output {}

        record Cancelled(String message) implements Output {}

        /** The graph ended before it was computed. */
        record NotComputed() implements Output {}

        /** It was too large to be kept. */
        record Pruned() implements Output {}
    }

    /** Whether the name of this graph is to stay taken when its history is pruned now. */
    public static boolean isDue(GraphId id, GraphView state, RetentionPolicy retention, long nowMillis) {
        return state.isSubmitted()
                && state.isEnded()
                && UserNames.is(id, state.life())
                && retention.protectsName(state.endedMillis(), nowMillis);
    }

    /**
     * A record that still lacks the values of its outputs, which are in the journal. It shares nothing that changes with
     * the state.
     *
     * @param wanted the outputs whose values fit, by name
     */
    public record Draft(NameRecord withoutValues, Map<String, TaskResult.InJournal> wanted) {

        /** @param values by task; an output whose value is absent counts as pruned */
        public NameRecord with(Map<Integer, byte[]> values) {
            NameRecord base = withoutValues;
            return new NameRecord(
                    base.status,
                    base.endedMillis,
                    base.content,
                    base.code,
                    base.provenance,
                    base.outputs.map(outputs -> filled(outputs, values)));
        }

        private Map<String, Output> filled(Map<String, Output> outputs, Map<Integer, byte[]> values) {
            Map<String, Output> all = new LinkedHashMap<>(outputs);
            wanted.forEach((name, place) -> Optional.ofNullable(values.get(place.task()))
                    .ifPresent(bytes -> all.put(name, new Output.Value(bytes))));
            return all;
        }
    }

    /** Of a graph for which a record {@linkplain #isDue is due}. */
    public static Draft draft(GraphId id, GraphView state) {
        ResultQueries results = new ResultQueries(state, new WorkerSessions());
        List<String> names = results.outputNames();
        Map<String, TaskResult.InJournal> wanted = new LinkedHashMap<>();
        boolean areFew = names.size() <= MOST_OUTPUTS
                && names.stream().mapToInt(String::length).sum() <= MOST_CHARS;
        Optional<String> message = StatusReport.message(state, Optional.empty()).map(NameRecord::bounded);
        return new Draft(
                new NameRecord(
                        StatusReport.of(state, id, 0, message),
                        state.endedMillis(),
                        SubmissionHash.ofFirstRun(state),
                        state.inheritance().hasEarlierRuns()
                                ? 0
                                : CodeComparison.hash(
                                        state.submission().segments().getFirst()),
                        Summaries.provenance(state),
                        areFew ? Optional.of(outputs(state, results, wanted)) : Optional.empty()),
                wanted);
    }

    /** One failure is kept, for all outputs that it has caused: each may be large. */
    private static Map<String, Output> outputs(
            GraphView state, ResultQueries results, Map<String, TaskResult.InJournal> wanted) {
        Map<String, Output> outputs = new LinkedHashMap<>();
        TaskResult.Failed kept = null;
        long room = MOST_VALUE_BYTES;
        for (String name : results.outputNames()) {
            TaskResult result = results.find(name);
            Output output = new Output.Pruned();
            if (result instanceof TaskResult.InJournal place && state.tasks().size(place.task()) <= room) {
                room -= state.tasks().size(place.task());
                wanted.put(name, place);
            } else if (result instanceof TaskResult.Failed failed && (kept == null || kept.equals(failed))) {
                kept = failed;
                output = new Output.Failed(failed);
            } else if (result instanceof TaskResult.Cancelled cancelled) {
                output = new Output.Cancelled(UnicodeText.abbreviate(cancelled.message(), 200, "…"));
            } else if (result instanceof TaskResult.Pending) {
                output = new Output.NotComputed();
            }
            outputs.put(name, output);
        }
        return outputs;
    }

    private static String bounded(String message) {
        return UnicodeText.abbreviate(message, MOST_CHARS, "…");
    }

    /** Why this encoded segment cannot be submitted under the name; empty if it asks for the same work. */
    public Optional<String> refusalOf(byte[] segment) {
        try {
            GraphSegment given = SegmentCodec.decode(segment);
            if (content.matches(given) && code != 0 && code != CodeComparison.hash(given)) {
                return Optional.of("the name is already used by another version of this graph, which ended at "
                        + Instant.ofEpochMilli(endedMillis)
                        + ": its code or a static field that it reads has changed. Choose another name, or delete the graph "
                        + status.id() + " to run it anew");
            }
            return content.matches(given)
                    ? Optional.empty()
                    : Optional.of("the name is already used by a different graph, which ended at "
                            + Instant.ofEpochMilli(endedMillis)
                            + "; its history was pruned, so the difference cannot be shown. A name"
                            + " identifies the first graph that was submitted under it; choose another name,"
                            + " or delete the graph " + status.id());
        } catch (IllegalArgumentException malformed) {
            return Optional.of("the graph is malformed: " + malformed.getMessage());
        }
    }

    /** Says that something of the graph, such as {@code "its tasks"}, went with its history. */
    public String explainPruned(String what) {
        return "graph " + status.id() + " ended as " + status.state() + " at " + Instant.ofEpochMilli(endedMillis)
                + " and does not run again. Its history was pruned, and with it " + what
                + "; raise akkord.journal.keep-graphs or keep-for to keep histories longer, or delete the graph to"
                + " free its name";
    }
}
