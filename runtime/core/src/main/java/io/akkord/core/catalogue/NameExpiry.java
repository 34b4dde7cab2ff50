package io.akkord.core.catalogue;

import io.akkord.core.space.RetentionPolicy;

/** Deletes the records of expired names. They protect nothing any more, so this only frees space. */
final class NameExpiry {
    private static final int SECONDS_BETWEEN_SWEEPS = 60;

    /** The journal does nothing else while it deletes a batch. */
    private static final int BATCH = 500;

    private final CatalogueHost host;
    private final RetentionPolicy retention;
    private boolean isSweeping;
    private long seconds;

    NameExpiry(CatalogueHost host, RetentionPolicy retention) {
        this.host = host;
        this.retention = retention;
    }

    void eachSecond(long nowMillis) {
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
