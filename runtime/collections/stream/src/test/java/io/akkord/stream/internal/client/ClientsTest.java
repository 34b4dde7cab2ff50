package io.akkord.stream.internal.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.internal.WorkerEnvironment;
import io.akkord.api.internal.scratch.Provisions;
import io.akkord.storage.internal.testkit.InScope;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

class ClientsTest {

    private final AtomicLong nanos = new AtomicLong();
    private final AtomicInteger made = new AtomicInteger();
    private final Set<String> open = ConcurrentHashMap.newKeySet();
    private Provisions worker;
    private ScopedValue.Carrier bound;

    @RegisterExtension
    final InScope scope = new InScope(() -> bound);

    @BeforeEach
    void start(@TempDir Path directory) {
        worker = new Provisions(directory, new Provisions.Limits(1 << 20, 1, List.of("*")), bytes -> {});
        worker.shared(ClientPool.class, () -> new ClientPool(nanos::get));
        bound = new WorkerEnvironment(worker).bind();
    }

    @AfterEach
    void stop() {
        worker.close();
        assertThat(open).isEmpty();
    }

    private void use(String purpose, Runnable meanwhile) throws IOException {
        Clients.<AutoCloseable, Boolean, IOException>use(
                purpose,
                () -> {
                    made.incrementAndGet();
                    open.add(purpose);
                    return () -> open.remove(purpose);
                },
                client -> {
                    meanwhile.run();
                    return true;
                });
    }

    private void use(String stream, String purpose) throws IOException {
        Clients.serving(stream, Duration.ZERO, () -> {
            use(purpose, () -> {});
            return null;
        });
    }

    private void pass(Duration time) {
        nanos.addAndGet(time.toNanos());
        Clients.pool().sweep();
    }

    @Test
    void anyNumberOfStreamsKeepTheirClients() throws IOException {
        for (int i = 0; i < 400; i++) {
            use("stream " + i % 200, "producer " + i % 200);
        }

        assertThat(made).hasValue(200);
    }

    @Test
    void aQuietStreamKeepsItsClientsUntilItNoLongerPolls() throws IOException {
        use("quiet", "producer");
        for (int poll = 0; poll < 1_000; poll++) {
            pass(Duration.ofSeconds(3));
            Clients.serving("quiet", Duration.ZERO, () -> null);
        }
        Clients.serving("quiet", Duration.ofMinutes(5), () -> null);
        pass(Duration.ofMinutes(5));
        assertThat(open).containsExactly("producer");

        pass(ClientPool.GRACE.plusSeconds(1));
        assertThat(open).isEmpty();
    }

    @Test
    void aLongTaskKeepsTheOtherClientsOfItsStream() throws IOException {
        use("busy", "consumer");
        Clients.serving("busy", Duration.ZERO, () -> {
            pass(Duration.ofHours(1));
            return null;
        });

        assertThat(open).containsExactly("consumer");
    }

    @Test
    void aSharedClientIsClosedWithItsLastStream() throws IOException {
        use("a", "producer");
        use("a", "admin");
        use("b", "admin");
        use("admin", () -> {});

        Clients.release("a");
        assertThat(open).containsExactly("admin");
        Clients.release("b");
        assertThat(open).isEmpty();
    }

    @Test
    void aClientThatIsInUseWhenItsStreamIsDeletedIsClosedAfterwards() throws IOException {
        Clients.serving("deleted", Duration.ZERO, () -> {
            use("producer", () -> Clients.release("deleted"));
            return null;
        });

        assertThat(open).isEmpty();
    }

    @Test
    void aClientOfNoKnownStreamIsKeptWhileItIsUsed() throws IOException {
        for (int batch = 0; batch < 10; batch++) {
            use("consumer", () -> {});
            pass(ClientPool.GRACE.dividedBy(2));
        }
        assertThat(made).hasValue(1);

        pass(ClientPool.GRACE);
        assertThat(open).isEmpty();
    }
}
