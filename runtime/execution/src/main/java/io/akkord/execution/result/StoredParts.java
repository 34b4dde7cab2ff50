package io.akkord.execution.result;

import io.akkord.core.graph.PartColumn;
import io.akkord.execution.value.ValueCodec;
import io.akkord.execution.value.ValueDigest;
import io.akkord.execution.value.encoded.EncodedParts;
import io.akkord.execution.value.encoded.EncodedSource;
import io.akkord.execution.value.encoded.EncodedValue;
import io.akkord.execution.value.encoded.ReceivedPart;
import java.util.ArrayList;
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
    public void put(String graph, int task, int part, ReceivedPart received) {
        GraphResults results = store.resultsToAddTo(graph);
        HeldResult copy = hold(graph, received);
        if (results.parts.putIfAbsent(key(task, part), copy) != null || graphs.get(graph) != results) {
            copy.release();
        }
        spiller.makeRoom();
    }

    private HeldResult hold(String graph, ReceivedPart received) {
        if (received instanceof ReceivedPart.Decoded decoded) {
            ValueDigest measure = codecs.apply(graph).measure(decoded.value());
            return HeldResult.ofValue(
                    spiller,
                    graph,
                    ResultSnapshot.shared(decoded.value()),
                    measure.digest().size(),
                    measure.files());
        }
        return HeldResult.ofPart(spiller, graph, ((ReceivedPart.Bytes) received).encoded());
    }

    /** Drops the copy of a part, if there is one. */
    public void release(String graph, int task, int part) {
        GraphResults results = graphs.get(graph);
        HeldResult copy = results == null ? null : results.parts.remove(key(task, part));
        if (copy != null) {
            copy.release();
        }
    }

    /** As {@link ResultStore#get}, of one part: no other is read from disk or decoded. */
    public Optional<Stored> get(String graph, int task, int part, boolean shares) {
        ValueCodec codec = codecs.apply(graph);
        HeldResult whole = store.find(graph, task);
        if (whole != null && whole.isStreamed()) {
            return store.streamed(graph, task, whole, result -> result.get(part, shares));
        }
        ResultSnapshot value = whole == null ? null : whole.view().value();
        if (whole != null && value != null) {
            whole.touch();
            return Optional.of(new Stored(value.part(part).read(codec, shares)));
        }
        return Optional.ofNullable(graphs.get(graph))
                .map(results -> results.parts.get(key(task, part)))
                .flatMap(copy -> read(copy, codec, shares))
                .or(() -> Optional.ofNullable(whole)
                        .flatMap(held -> cut(graph, task, held, new int[] {part}))
                        .map(only -> new Stored(only.getFirst().decode(codec))));
    }

    private static Optional<Stored> read(HeldResult copy, ValueCodec codec, boolean shares) {
        if (!copy.isEncodedPart()) {
            return new StreamedResult(copy, codec).get(PartColumn.WHOLE, shares);
        }
        HeldResult.View view = copy.view();
        return (view.file() == null
                        ? Optional.ofNullable(view.encoded())
                        : view.file().read())
                .map(bytes -> new Stored(codec.decode(bytes)));
    }

    /** Parts of a result that is held as a whole, to be sent elsewhere; empty if it is missing. */
    public Optional<List<EncodedValue>> encoded(String graph, int task, int[] parts) {
        HeldResult whole = store.find(graph, task);
        if (whole == null) {
            return Optional.empty();
        }
        whole.touch();
        HeldResult.View view = whole.view();
        return Optional.ofNullable(view.file())
                .filter(file -> view.value() == null)
                .flatMap(file -> file.partsToSend(parts, () -> store.dropDamaged(graph, task, whole)))
                .or(() -> encoded(graph, task, whole, parts));
    }

    private Optional<List<EncodedValue>> encoded(String graph, int task, HeldResult whole, int[] parts) {
        if (whole.isStreamed()) {
            return store.streamed(
                    graph,
                    task,
                    whole,
                    result -> Optional.of(Arrays.stream(parts)
                                    .mapToObj(result::encoded)
                                    .flatMap(Optional::stream)
                                    .toList())
                            .filter(found -> found.size() == parts.length));
        }
        ResultSnapshot value = whole.view().value();
        if (value != null) {
            ValueCodec codec = codecs.apply(graph);
            List<EncodedValue> encoded = new ArrayList<>(parts.length);
            for (int part : parts) {
                encoded.add(encode(value.part(part), codec));
            }
            return Optional.of(encoded);
        }
        return cut(graph, task, whole, parts)
                .map(found -> found.stream().map(EncodedSource::toSend).toList());
    }

    static EncodedValue encode(ResultSnapshot part, ValueCodec codec) {
        return part instanceof ResultSnapshot.Shared shared
                ? EncodedParts.encode(shared.value(), codec)
                : EncodedValue.of(part.encoded(codec));
    }

    private Optional<List<EncodedSource>> cut(String graph, int task, HeldResult whole, int[] parts) {
        whole.touch();
        HeldResult.View view = whole.view();
        return Optional.ofNullable(view.file())
                .flatMap(file -> file.readParts(parts))
                .or(() -> store.encodedOf(graph, task, whole, view).map(bytes -> EncodedParts.cut(bytes, parts)));
    }
}
