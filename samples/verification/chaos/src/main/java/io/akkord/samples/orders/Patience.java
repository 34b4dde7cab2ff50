package io.akkord.samples.orders;

import io.akkord.api.AkkordException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Repeats requests while a cluster is away or refuses them for the time being. Safe for use by several threads. */
final class Patience {
    private static final int PAUSE_MILLIS = 300;

    private volatile String lastTrouble = "";

    /** Asks until there is an answer. */
    <T> T ask(Supplier<T> request) throws InterruptedException {
        while (true) {
            try {
                return request.get();
            } catch (AkkordException trouble) {
                lastTrouble = trouble.toString();
                pause();
            }
        }
    }

    void tell(Runnable request) throws InterruptedException {
        ask(() -> {
            request.run();
            return true;
        });
    }

    void pause() throws InterruptedException {
        TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
    }

    /** Empty if there has been none. */
    String lastTrouble() {
        return lastTrouble;
    }
}
