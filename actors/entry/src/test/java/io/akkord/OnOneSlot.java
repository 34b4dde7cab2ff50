package io.akkord;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.akkord.api.Session;
import io.akkord.cluster.node.AkkordNode;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Programs that run inline, and with a journal on a worker that has one slot and two threads for bodies that wait. */
@Timeout(180)
abstract class OnOneSlot {

    static final AtomicInteger RUNS = new AtomicInteger();
    static final AtomicInteger TRIES = new AtomicInteger();
    static final Semaphore BLOCKED = new Semaphore(0);
    static AkkordNode node;

    @BeforeAll
    static void start(@TempDir Path directory) {
        node = AkkordNode.startLocal(ConfigFactory.parseMap(Map.of(
                        "akkord.directory",
                        directory.toString(),
                        "akkord.worker.slots",
                        1,
                        "akkord.worker.waiting-limit",
                        2))
                .withFallback(ConfigFactory.load()));
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private static boolean isWaiting(Thread thread) {
        return thread.isAlive() && thread.getName().startsWith("akkord-waiting");
    }

    @AfterEach
    void noThreadIsLeft() throws InterruptedException {
        for (Thread thread : Thread.getAllStackTraces().keySet()) {
            // A thread whose body has ended may become a slot again, under another name.
            for (int joins = 0; joins < 600 && isWaiting(thread); joins++) {
                thread.join(100);
            }
            assertThat(isWaiting(thread))
                    .as(() -> thread.getName() + " at " + List.of(thread.getStackTrace()))
                    .isFalse();
        }
        BLOCKED.drainPermits();
        RUNS.set(0);
    }

    static void everywhere(Consumer<Session> check) {
        for (Session session : List.of(Akkord.inline(), node.akkord())) {
            RUNS.set(0);
            TRIES.set(0);
            check.accept(session);
        }
    }
}
