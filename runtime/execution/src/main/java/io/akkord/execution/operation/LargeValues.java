package io.akkord.execution.operation;

import io.akkord.execution.value.FrozenValue;
import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The latest state of each large object that tasks have, so that they share one copy while it is unchanged. It keeps neither alive.
 * Safe for use by several threads.
 */
final class LargeValues {

    private static final class Entry extends WeakReference<FrozenValue> {
        final WeakReference<Object> value;
        final int identity;

        Entry(Object value, FrozenValue state, ReferenceQueue<FrozenValue> unused) {
            super(state, unused);
            this.value = new WeakReference<>(value);
            this.identity = System.identityHashCode(value);
        }
    }

    /** Two objects rarely have one identity hash, and then only lose the sharing. */
    private final Map<Integer, Entry> byIdentity = new ConcurrentHashMap<>();

    private final ReferenceQueue<FrozenValue> unused = new ReferenceQueue<>();

    @Nullable
    FrozenValue find(Object value) {
        Entry entry = byIdentity.isEmpty() ? null : byIdentity.get(System.identityHashCode(value));
        return entry != null && entry.value.refersTo(value) ? entry.get() : null;
    }

    void add(Object value, FrozenValue state) {
        for (Reference<?> gone = unused.poll(); gone instanceof Entry entry; gone = unused.poll()) {
            byIdentity.remove(entry.identity, entry);
        }
        byIdentity.put(System.identityHashCode(value), new Entry(value, state, unused));
    }
}
