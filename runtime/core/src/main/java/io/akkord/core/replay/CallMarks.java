package io.akkord.core.replay;

import io.akkord.api.internal.bytes.PackedReader;
import io.akkord.api.internal.bytes.PackedWriter;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;

/** What is recorded about the calls of a graph beside their tasks. Only events change it. */
public final class CallMarks {

    private final Map<Integer, Long> limits = new TreeMap<>();
    private final BitSet suspended = new BitSet();
    private final BitSet abandoned = new BitSet();
    private final Map<Integer, long[]> sameAs = new TreeMap<>();

    /** The wall times at which calls are cancelled, by call. */
    public Map<Integer, Long> limits() {
        return Collections.unmodifiableMap(limits);
    }

    public boolean isSuspended(int call) {
        return suspended.get(call);
    }

    public boolean isAbandoned(int call) {
        return abandoned.get(call);
    }

    /** The shapes of the calls that an operator has declared to be this one. */
    public long[] sameAs(int call) {
        return sameAs.getOrDefault(call, new long[0]);
    }

    public void limit(int call, long dueMillis) {
        limits.put(call, dueMillis);
    }

    /** The caller has failed and is retried, so the time of this call begins again if it runs again. */
    public void unlimit(int call) {
        limits.remove(call);
    }

    public void suspend(int call, boolean isSuspended) {
        suspended.set(call, isSuspended);
    }

    public void abandon(int call) {
        abandoned.set(call);
    }

    public void equate(int call, long shape) {
        sameAs.put(
                call,
                LongStream.concat(Arrays.stream(sameAs(call)), LongStream.of(shape))
                        .toArray());
    }

    public void writeTo(PackedWriter out) {
        out.unsigned(limits.size());
        limits.forEach((call, due) -> out.unsigned(call).signed(due));
        out.ints(suspended.stream().toArray()).ints(abandoned.stream().toArray());
        out.unsigned(sameAs.size());
        sameAs.forEach((call, shapes) -> out.unsigned(call).longs(shapes));
    }

    /** Makes an empty table the one that was written. */
    public void readFrom(PackedReader in) {
        for (int n = in.unsignedInt(); n > 0; n--) {
            limits.put(in.unsignedInt(), in.signed());
        }
        Arrays.stream(in.indexes()).forEach(suspended::set);
        Arrays.stream(in.indexes()).forEach(abandoned::set);
        for (int n = in.unsignedInt(); n > 0; n--) {
            sameAs.put(in.unsignedInt(), in.longs());
        }
    }
}
