package io.akkord.execution.result;

import io.akkord.execution.value.EncodedParts;
import io.akkord.execution.value.ValueCodec;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * A store's results part by part: parts of what it holds as a whole, and copies of parts that came from elsewhere. Copies count
 * against the memory and are spilled like results. Safe for use by several threads.
 */
public final class StoredParts {

    private final ResultStore store;
    private final Map<String, GraphResults> graphs;
    private final Spiller spiller;
    private final Function<String, ValueCodec> codecs;

    StoredParts(
            ResultStore store, Map<String, GraphResults> graphs, Spiller spiller, Function<String, ValueCodec> codecs) {
        this.store = store;
        this.graphs = graphs;
        this.spiller = spiller;
        this.codecs = codecs;
    }

    /** The odd factor keeps keys distinct, and spreads the hashes of an exchange, where both numbers are small. */
    static long key(int task, int part) {
        return ((long) task << Integer.SIZE | part) * 0x9E3779B97F4A7C15L;
    }

    /** Keeps the copy of a part, unless there is one; may spill in this thread. */
    public void put(String graph, int task, int part, byte[] encoded) {
        GraphResults results = graphs.computeIfAbsent(graph, id -> new GraphResults());
        Held copy = Held.ofBytes(spiller, encoded);
        if (results.parts.putIfAbsent(key(task, part), copy) != null || graphs.get(graph) != results) {
            copy.release();
        }
        spiller.makeRoom();
    }

    /** Drops the copy of a part, if there is one. */
    public void release(String graph, int task, int part) {
        GraphResults results = graphs.get(graph);
        Held copy = results == null ? null : results.parts.remove(key(task, part));
        if (copy != null) {
            copy.release();
        }
    }

    /** As {@link ResultStore#get}, of one part: no other is read from disk or decoded. */
    public Optional<Stored> get(String graph, int task, int part, boolean shares) {
        ValueCodec codec = codecs.apply(graph);
        Held whole = store.find(graph, task);
        Kept value = whole == null ? null : whole.view().value();
        if (whole != null && value != null) {
            whole.touch();
            return Optional.of(new Stored(value.part(part).read(codec, shares)));
        }
        return copy(graph, task, part)
                .or(() -> encoded(graph, task, new int[] {part}).map(only -> only.get(0)))
                .map(bytes -> new Stored(codec.decode(bytes)));
    }

    private Optional<byte[]> copy(String graph, int task, int part) {
        return Optional.ofNullable(graphs.get(graph))
                .map(results -> results.parts.get(key(task, part)))
                .map(Held::view)
                .flatMap(view -> view.file() == null
                        ? Optional.ofNullable(view.encoded())
                        : view.file().read());
    }

    /** Parts of a result that is held as a whole, to be sent elsewhere; empty if it is missing. */
    public Optional<List<byte[]>> encoded(String graph, int task, int[] parts) {
        Held whole = store.find(graph, task);
        if (whole == null) {
            return Optional.empty();
        }
        whole.touch();
        Held.View view = whole.view();
        Kept value = view.value();
        if (value != null) {
            return Optional.of(Arrays.stream(parts)
                    .mapToObj(part -> value.part(part).encoded(codecs.apply(graph)))
                    .toList());
        }
        return Optional.ofNullable(view.file())
                .flatMap(file -> file.readParts(parts))
                .or(() -> store.encodedOf(graph, task, whole, view).map(bytes -> EncodedParts.cut(bytes, parts)));
    }
}
