package io.akkord.stream.internal.job;

import io.akkord.stream.internal.FileSink;
import io.akkord.stream.internal.operator.KeyedOperator;
import io.akkord.stream.internal.source.SourceUse;
import io.akkord.stream.internal.state.DeclaredTypes;
import io.akkord.stream.value.StreamException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What a stream remembers of its program, in order to match the next one with its offsets and state.
 *
 * @param nodes has one for each stage of the job, in the same order
 * @param shares as in {@link Pipeline#compile}. If it is false, each branch has offsets of its own in a source
 */
public record Layout(List<Node> nodes, int nextId, boolean shares) {

    public static final Layout NONE = new Layout(List.of(), 0, true);

    /**
     * @param id identifies the offsets or state for the life of the stream
     * @param sources for each side of an operator, the ids of the sources that feed it. It is empty for a source
     * @param detail a hash of what tells apart stages of the same shape, but may change
     * @param settings a hash of the settings of a source
     * @param latenessMillis how long an operator keeps its closed windows
     * @param horizon windows that end at or before this time may have been deleted under a smaller lateness
     * @param functions see {@link Stage.Keyed#functions}
     */
    public record Node(
            int id,
            String shape,
            String name,
            List<List<Integer>> sources,
            DeclaredTypes declared,
            int detail,
            int settings,
            long latenessMillis,
            Optional<Long> horizon,
            Optional<Long> functions,
            Optional<Stage.Code> code) {

        /** Continues the node of the former program, whose watermark has reached a time. */
        public Node after(Optional<Node> former, long reached) {
            long kept = former.map(Node::latenessMillis).orElse(0L);
            Optional<Long> known = former.flatMap(Node::horizon);
            Optional<Long> next =
                    latenessMillis > kept ? Optional.of(Math.max(known.orElse(Long.MIN_VALUE), reached - kept)) : known;
            return new Node(
                    id, shape, name, sources, declared, detail, settings, latenessMillis, next, functions, code);
        }

        public List<Integer> allSources() {
            return sources.stream().flatMap(List::stream).toList();
        }

        String describe() {
            return name.isEmpty() ? shape : shape + " named " + name;
        }
    }

    public int id(int stage) {
        return nodes.get(stage).id();
    }

    /** The operator of a stage, told which windows it has not kept. */
    public KeyedOperator operator(int stage, Stage.Keyed keyed) {
        return nodes.get(stage).horizon().map(keyed.operator()::updatingAfter).orElse(keyed.operator());
    }

    /** The longest time for which an operator keeps its closed windows. */
    public long latenessMillis() {
        return nodes.stream().mapToLong(Node::latenessMillis).max().orElse(0);
    }

    public List<Integer> ids(Collection<Integer> stages) {
        return stages.stream().map(this::id).toList();
    }

    /** The sources of its job by their ids. */
    public Map<Integer, SourceUse> sources(Job job) {
        List<String> folders = job.allOutputs().stream()
                .flatMap(output -> output.sink() instanceof FileSink files ? Stream.of(files.folder()) : Stream.empty())
                .toList();
        Map<Integer, SourceUse> sources = new TreeMap<>();
        job.stages(Stage.Read.class)
                .forEach((index, stage) ->
                        sources.put(id(index), new SourceUse(stage.head().source(), stage.isSorted(), folders)));
        return sources;
    }

    public Optional<Node> find(int id) {
        return nodes.stream().filter(node -> node.id() == id).findFirst();
    }

    /**
     * The layout of the next program.
     *
     * @throws StreamException if offsets or state would be left over
     */
    public Layout matching(Job job) {
        return new StageMatching(this, job).layout();
    }
}
