package io.akkord.actors.catalogue;

import io.akkord.api.Results;
import io.akkord.core.space.RetentionPolicy;
import io.akkord.persistence.store.GraphIndex;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Deletes the records of names whose time is over. They protect nothing by then, so this only gives space back. */
final class NameExpiry {

    private static final Logger LOG = LoggerFactory.getLogger(NameExpiry.class);
    private static final int SECONDS_BETWEEN_SWEEPS = 60;

    /** The journal does nothing else meanwhile. */
    private static final int AT_A_TIME = 500;

    private final GraphIndex index;
    private final RetentionPolicy retention;
    private CompletableFuture<?> sweep = CompletableFuture.completedFuture(0);
    private long seconds;

    NameExpiry(GraphIndex index, RetentionPolicy retention) {
        this.index = index;
        this.retention = retention;
    }

    /** For the catalogue's thread. */
    void eachSecond(long nowMillis) {
        if (seconds++ % SECONDS_BETWEEN_SWEEPS == 0 && sweep.isDone()) {
            CompletableFuture<Integer> done = new CompletableFuture<>();
            sweep = done;
            expire(nowMillis - retention.keepNamedMillis(), done);
        }
    }

    private void expire(long beforeMillis, CompletableFuture<Integer> done) {
        index.expireNames(beforeMillis, AT_A_TIME).whenComplete((count, error) -> {
            if (error != null) {
                LOG.warn(
                        "expired names stay in the journal for now: {}",
                        Results.causeOf(error).getMessage());
            }
            if (error == null && count == AT_A_TIME) {
                expire(beforeMillis, done);
            } else {
                done.complete(0);
            }
        });
    }
}
