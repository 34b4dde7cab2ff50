package io.akkord.core.await;

import io.akkord.api.internal.bytes.PackedReader;
import io.akkord.api.internal.bytes.PackedWriter;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/** The ids of the signals that a graph has received, by which it recognizes duplicates. */
final class SignalIds {
    /** A sender without a key repeats its signal only until it is acknowledged, which usually takes less time than this. */
    private static final long REPETITION_MILLIS = 60_000;

    /** Allows for the time that a repetition travels, and for the difference between the clocks of coordinators. */
    private static final long TOLERANCE_MILLIS = 30_000;

    /** In the order of arrival. */
    private final Set<Long> all = new LinkedHashSet<>();

    /** When the signals arrived whose ids may be forgotten. */
    private final Map<Long, Long> forgettable = new HashMap<>();

    /** The latest arrival among the signals whose ids are forgotten, or 0. */
    private long forgottenUntil;

    void add(long id) {
        all.add(id);
    }

    void mayForget(long id, long wallMillis) {
        forgettable.put(id, wallMillis);
    }

    boolean contains(long id) {
        return all.contains(id);
    }

    /** Whether a signal that was first sent at this time may be among the forgotten ones. */
    boolean mayHaveForgotten(long sentMillis) {
        return forgottenUntil != 0 && sentMillis - TOLERANCE_MILLIS <= forgottenUntil;
    }

    boolean isEmpty() {
        return all.isEmpty();
    }

    /** Passes on all ids, except for the forgettable ones that are both old and not among the latest. */
    void passOn(SignalIds next, int latest) {
        long now =
                forgettable.values().stream().mapToLong(Long::longValue).max().orElse(0);
        next.forgottenUntil = forgottenUntil;
        int later = all.size();
        for (Long id : all) {
            Long arrived = forgettable.get(id);
            if (arrived == null) {
                next.add(id);
            } else if (later <= latest || now - arrived < REPETITION_MILLIS) {
                next.add(id);
                next.mayForget(id, arrived);
            } else {
                next.forgottenUntil = Math.max(next.forgottenUntil, arrived);
            }
            later--;
        }
    }

    void writeTo(PackedWriter out) {
        out.signed(forgottenUntil).unsigned(all.size());
        for (Long id : all) {
            Long arrived = forgettable.get(id);
            out.fixedLong(id).oneByte(arrived == null ? 0 : 1);
            if (arrived != null) {
                out.signed(arrived);
            }
        }
    }

    void readFrom(PackedReader in) {
        forgottenUntil = in.signed();
        for (int n = in.unsignedInt(); n > 0; n--) {
            long id = in.fixedLong();
            add(id);
            if (in.oneByte() == 1) {
                mayForget(id, in.signed());
            }
        }
    }
}
