package io.akkord.core.supervisor.host;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The parts of large signals that are arriving. They are not recorded, so a new supervisor asks for them again. */
final class SignalParts {

    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private static final class Arriving {
        final List<byte[]> parts = new ArrayList<>();
        long lastNanos;
    }

    private final Map<Long, Arriving> byId = new HashMap<>();

    /** Takes a part if it is the next; gives the index of the one that is wanted then. */
    int add(long id, int index, byte[] bytes, long nowNanos) {
        Arriving arriving = byId.computeIfAbsent(id, absent -> new Arriving());
        arriving.lastNanos = nowNanos;
        if (index == arriving.parts.size()) {
            arriving.parts.add(bytes);
        }
        return arriving.parts.size();
    }

    /** Takes all that has arrived of a signal. */
    List<byte[]> remove(long id) {
        Arriving arriving = byId.remove(id);
        return arriving == null ? List.of() : arriving.parts;
    }

    /** Forgets the signals whose senders have stopped sending. */
    void dropAbandoned(long nowNanos) {
        byId.values().removeIf(arriving -> nowNanos - arriving.lastNanos >= PATIENCE.toNanos());
    }
}
