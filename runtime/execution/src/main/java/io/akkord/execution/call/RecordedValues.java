package io.akkord.execution.call;

import io.akkord.api.internal.bytes.PackedReader;
import io.akkord.api.internal.bytes.PackedWriter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The times, random numbers and other values that the tries of a task have drawn, in their order for each kind. A value can only
 * matter to a replay once a call depends on it, so new values are recorded right before the next new call.
 */
final class RecordedValues {

    /** A body that draws more without a call, as by polling the clock, has no further ones recorded in this try. */
    private static final int MOST_UNRECORDED = 100_000;

    private static final int BLOCK_BYTES = 64 * 1024;

    private final Map<String, List<byte[]>> byKind = new HashMap<>();
    private final List<Map.Entry<String, byte[]>> unrecorded = new ArrayList<>();
    private boolean overflowed;

    /** Takes a block that {@link #drain} has given. */
    void read(byte[] block) {
        for (PackedReader in = new PackedReader(block); !in.atEnd(); ) {
            byKind.computeIfAbsent(in.text(), any -> new ArrayList<>()).add(in.bytes());
        }
    }

    /** The encoded value that was drawn at this place, if one was. */
    Optional<byte[]> find(String kind, long place) {
        List<byte[]> values = byKind.getOrDefault(kind, List.of());
        return place < values.size() ? Optional.of(values.get((int) place)) : Optional.empty();
    }

    /** The next value of a kind. */
    void add(String kind, Supplier<byte[]> encoded) {
        overflowed |= unrecorded.size() == MOST_UNRECORDED;
        if (!overflowed) {
            byte[] value = encoded.get();
            byKind.computeIfAbsent(kind, any -> new ArrayList<>()).add(value);
            unrecorded.add(Map.entry(kind, value));
        }
    }

    /** Whether some values were not kept, so that a replay may draw another number of them. */
    boolean hasOverflowed() {
        return overflowed;
    }

    /** Forgets the values of a kind that are not recorded yet. */
    void forgetUnrecorded(String kind) {
        int before = unrecorded.size();
        unrecorded.removeIf(value -> value.getKey().equals(kind));
        List<byte[]> values = byKind.getOrDefault(kind, new ArrayList<>());
        values.subList(values.size() - (before - unrecorded.size()), values.size())
                .clear();
    }

    /** Takes the values that are not recorded yet, as blocks that each fit a call. */
    List<byte[]> drain() {
        List<byte[]> blocks = new ArrayList<>();
        for (int next = 0; next < unrecorded.size(); ) {
            PackedWriter out = new PackedWriter();
            for (; next < unrecorded.size() && out.size() < BLOCK_BYTES; next++) {
                out.text(unrecorded.get(next).getKey())
                        .bytes(unrecorded.get(next).getValue());
            }
            blocks.add(out.toBytes());
        }
        unrecorded.clear();
        return blocks;
    }
}
