package io.akkord.execution.fetch;

import io.akkord.api.GraphId;
import io.akkord.core.graph.PartColumn;
import io.akkord.execution.checkpoint.CheckpointStore;
import io.akkord.execution.checkpoint.ResultLocation;
import io.akkord.execution.transfer.ResultSource;
import io.akkord.execution.value.ValueCodec;
import io.akkord.execution.value.encoded.EncodedParts;
import io.akkord.execution.value.encoded.EncodedSource;
import io.akkord.execution.value.encoded.EncodedValue;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Gives the results in the checkpoint store to whoever fetches them, without taking large ones onto the heap. */
public record StoredResults(CheckpointStore checkpoints) implements ResultSource {
    private static final int LARGE_BYTES = 1 << 20;

    /** A large result is read twice, first to be checked. */
    private static final int LARGE_REMOTE_BYTES = 1 << 24;

    /** Checking a larger result first could outlast the client's timeout, so the client checks it against the stored checksum. */
    private static final int MOST_CHECKED_BYTES = 1 << 28;

    @Override
    public Optional<EncodedValue> find(String graph, int task) {
        GraphId id = new GraphId(graph);
        return large(id, task).or(() -> checkpoints.read(id, task).map(EncodedValue::of));
    }

    private Optional<EncodedValue> large(GraphId graph, int task) {
        long size = checkpoints.size(graph, task).orElse(0);
        if (size < (checkpoints.isBucket() || checkpoints.usesDatabase() ? LARGE_REMOTE_BYTES : LARGE_BYTES)) {
            return Optional.empty();
        }
        return checkpoints
                .locate(graph, task)
                .map(place -> place instanceof ResultLocation.OnDisk local
                        ? EncodedSource.of(local.file(), local.start(), size)
                        : new EncodedSource(size, () -> ((ResultLocation.Ranged) place).open(0, size)))
                .flatMap(source -> checkpoints
                        .digest(graph, task)
                        .filter(crc -> size > MOST_CHECKED_BYTES || source.hasChecksum(crc))
                        .map(crc -> announcing(crc, source.toSend())));
    }

    private static EncodedValue announcing(int crc32c, EncodedValue value) {
        return new EncodedValue(
                value.size(),
                out -> new ValueCodec.Digest(
                        crc32c, value.content().writeTo(out).size()));
    }

    @Override
    public Optional<List<EncodedValue>> findParts(String graph, int task, int[] parts) {
        GraphId id = new GraphId(graph);
        return checkpoints
                .locate(id, task)
                .flatMap(place -> place instanceof ResultLocation.OnDisk local
                        ? EncodedParts.toSend(local.file(), local.start(), parts)
                        : EncodedParts.toSend(new StoredRanges((ResultLocation.Ranged) place), parts))
                .or(() -> ofWhole(id, task, parts)
                        .map(found -> found.stream().map(EncodedSource::toSend).toList()));
    }

    /** Reads the whole file only if the parts are not intact by themselves. */
    public Optional<List<EncodedSource>> parts(GraphId graph, int task, int[] parts) {
        return byIndex(graph, task, parts).or(() -> ofWhole(graph, task, parts));
    }

    private Optional<List<EncodedSource>> ofWhole(GraphId graph, int task, int[] parts) {
        return checkpoints.size(graph, task).orElse(0) > EncodedValue.MOST_IN_ARRAY
                ? checkpoints
                        .read(graph, task, (in, size) -> EncodedParts.count(in))
                        .flatMap(count -> ofIntact(graph, task, parts, count))
                : checkpoints.read(graph, task).map(whole -> EncodedParts.cut(whole, parts));
    }

    private Optional<List<EncodedSource>> ofIntact(GraphId graph, int task, int[] parts, int count) {
        List<EncodedSource> found = new ArrayList<>();
        for (int part : parts) {
            if (PartColumn.fits(part, count)) {
                byIndex(graph, task, new int[] {part}).ifPresent(found::addAll);
            } else {
                found.add(EncodedSource.of(EncodedParts.absent(part, count)));
            }
        }
        return found.size() == parts.length ? Optional.of(found) : Optional.empty();
    }

    private Optional<List<EncodedSource>> byIndex(GraphId graph, int task, int[] parts) {
        return checkpoints
                .locate(graph, task)
                .flatMap(place -> place instanceof ResultLocation.OnDisk local
                        ? EncodedParts.read(local.file(), local.start(), parts)
                        : EncodedParts.read(new StoredRanges((ResultLocation.Ranged) place), parts));
    }

    /** Serves one request, and streams the parts that would take its arrays beyond {@link #LARGE_REMOTE_BYTES}. */
    private static final class StoredRanges implements EncodedParts.Ranges {
        private final ResultLocation.Ranged result;
        private long bytesInArrays;

        StoredRanges(ResultLocation.Ranged result) {
            this.result = result;
        }

        @Override
        public long size() {
            return result.size();
        }

        @Override
        public byte[] range(long from, int length) throws IOException {
            return result.range(from, length);
        }

        @Override
        public EncodedSource part(long from, long length) throws IOException {
            if (bytesInArrays + length > LARGE_REMOTE_BYTES) {
                return streamed(from, length);
            }
            bytesInArrays += length;
            return EncodedSource.of(range(from, (int) length));
        }

        @Override
        public EncodedSource streamed(long from, long length) {
            return new EncodedSource(length, () -> result.open(from, length));
        }
    }
}
