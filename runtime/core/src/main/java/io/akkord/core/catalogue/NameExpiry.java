package io.akkord.core.catalogue;

import io.akkord.core.space.RetentionPolicy;
import java.time.Duration;

/** Deletes the records of expired names, and old tombstones. They protect nothing any more, so this only frees space. */
final class NameExpiry {
    private static final int SECONDS_BETWEEN_SWEEPS = 60;

    /** The journal does nothing else while it deletes a batch. */
    private static final int BATCH = 500;

    /** A tombstone matters while a worker that was cut off holds its graph, which it gives up after ten minutes. */
    private static final long LEAST_TOMBSTONE_MILLIS = Duration.ofMinutes(15).toMillis();

    /** A search for tombstones reads all old events, so it is made only so often in their lifetime. */
    private static final int SEARCHES = 10;

    private final CatalogueHost host;
    private final RetentionPolicy retention;
    private boolean isSweeping;
    private long seconds;

    NameExpiry(CatalogueHost host, RetentionPolicy retention) {
        this.host = host;
        this.retention = retention;
    }

    void eachSecond(long nowMillis) {
        long lifetime = Math.max(LEAST_TOMBSTONE_MILLIS, retention.keepNamedMillis());
        if (seconds % (lifetime / SEARCHES / 1000) == SECONDS_BETWEEN_SWEEPS / 2) {
            host.expireTombstones(nowMillis - lifetime);
        }
        if (seconds++ % SECONDS_BETWEEN_SWEEPS == 0 && !isSweeping) {
            isSweeping = true;
            expire(nowMillis - retention.keepNamedMillis());
        }
    }

    private void expire(long beforeMillis) {
        host.expireNames(beforeMillis, BATCH, count -> {
            if (count == BATCH) {
                expire(beforeMillis);
            } else {
                isSweeping = false;
            }
        });
    }
}
