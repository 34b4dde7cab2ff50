package io.akkord.cluster.tls;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Says that the certificates of a node end: 30 days before, every day from then on, and when they have. To be run every
 * minute or so, by one thread at a time.
 */
public final class ExpiryWatch implements Runnable {

    private static final Duration PAUSE = Duration.ofDays(1);

    private final Supplier<TlsMaterial> files;
    private final Clock clock;
    private final Consumer<String> log;
    private Instant next = Instant.MIN;
    private boolean saidThatTheyEnded;

    /** @param log takes each warning */
    public ExpiryWatch(Supplier<TlsMaterial> files, Clock clock, Consumer<String> log) {
        this.files = files;
        this.clock = clock;
        this.log = log;
    }

    @Override
    public void run() {
        Instant now = clock.instant();
        TlsMaterial present = files.get();
        boolean ended = !now.isBefore(present.end());
        if (!present.endsSoon(now)) {
            next = Instant.MIN;
            saidThatTheyEnded = false;
        } else if (!now.isBefore(next) || (ended && !saidThatTheyEnded)) {
            next = now.plus(PAUSE);
            saidThatTheyEnded = ended;
            log.accept(present.warning());
        }
    }
}
