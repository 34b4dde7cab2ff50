package io.akkord.learn.onnx.internal;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the networks that a worker uses loaded, each once for all its threads. A network is closed when nobody has used it
 * for a while, when too many others are idle too, or when the worker stops. This class is thread-safe.
 */
final class LoadedNetworks<N extends LoadedNetworks.Resource> implements AutoCloseable {

    /** A function that applies several networks in turn leaves all but one idle, and must not load them again. */
    static final int MOST_IDLE = 16;

    /** Something that holds native memory. */
    interface Resource {
        void close();
    }

    /** A network that stays loaded until each of its users has released it. */
    static final class Entry<N extends Resource> {
        private @Nullable N network;
        private int users;
        private long uses;
        private boolean isWatched;

        /** Other threads wait for the first one, and try themselves if it fails. */
        private synchronized void load(Supplier<N> loader) {
            if (network == null) {
                network = loader.get();
            }
        }

        synchronized N network() {
            return Objects.requireNonNull(network);
        }

        private synchronized void unload() {
            if (network != null) {
                network.close();
                network = null;
            }
        }
    }

    private final Executor later;
    private final Map<String, Entry<N>> entries = new LinkedHashMap<>(MOST_IDLE, 1, true);
    private boolean isClosed;

    /** @param later runs an action after the time for which an unused network is kept */
    LoadedNetworks(Executor later) {
        this.later = later;
    }

    /** Returns a loaded network, which the caller must release. */
    Entry<N> acquire(String key, Supplier<N> loader) {
        Entry<N> entry;
        synchronized (this) {
            entry = entries.computeIfAbsent(key, name -> new Entry<>());
            entry.users++;
            entry.uses++;
        }
        boolean isLoaded = false;
        try {
            entry.load(loader);
            isLoaded = true;
            return entry;
        } finally {
            if (!isLoaded) {
                release(entry);
            }
        }
    }

    synchronized void release(Entry<N> entry) {
        if (--entry.users == 0) {
            closeIdle(isClosed ? 0 : MOST_IDLE);
            watch(entry);
        }
    }

    private void watch(Entry<N> entry) {
        if (entry.isWatched || isClosed) {
            return;
        }
        entry.isWatched = true;
        long uses = entry.uses;
        later.execute(() -> check(entry, uses));
    }

    private synchronized void check(Entry<N> entry, long formerUses) {
        entry.isWatched = false;
        if (entry.users == 0 && entry.uses == formerUses) {
            drop(entry);
        } else if (entry.users == 0) {
            watch(entry);
        }
    }

    private void closeIdle(int kept) {
        List<Entry<N>> idle =
                entries.values().stream().filter(entry -> entry.users == 0).toList();
        idle.subList(0, Math.max(0, idle.size() - kept)).forEach(this::drop);
    }

    private void drop(Entry<N> entry) {
        entries.values().remove(entry);
        entry.unload();
    }

    /** A network that is still in use is closed when it is released. */
    @Override
    public synchronized void close() {
        isClosed = true;
        closeIdle(0);
    }
}
