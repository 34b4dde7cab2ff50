package io.akkord.cluster.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.akkord.actors.client.ClusterAdmin;
import io.akkord.api.AkkordException;
import io.akkord.api.GraphHandle;
import io.akkord.api.GraphOptions;
import io.akkord.api.GraphStatus;
import io.akkord.api.Task;
import io.akkord.cluster.node.AkkordNode;
import io.akkord.cluster.survival.Mixing;
import java.nio.file.Path;
import java.time.Duration;
import java.util.OptionalDouble;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The database goes away in the middle of a graph. */
class PostgresOutageTest {

    private static final int LAYERS = 60;
    private static final int WIDTH = 20;

    @TempDir
    Path directory;

    @Test
    @Timeout(300)
    void aGraphGoesOnByItselfWhenTheDatabaseIsBack() throws Exception {
        PostgresServer server = SharedServer.get();
        try (AkkordNode node = node()) {
            ClusterAdmin admin = node.access().admin();
            GraphHandle<Boolean> endless =
                    node.akkord().submit("endless", Task.call(PostgresOutageTest::untilCancelled));
            awaitDemand(admin, slots -> slots.orElse(0) > 0);
            Task<Integer> task = Mixing.graph(LAYERS, WIDTH, 5, 1);
            GraphHandle<Integer> handle = node.akkord().submit(task, GraphOptions.DEFAULT.withId("outage"));
            CompletableFuture<GraphStatus> begun = new CompletableFuture<>();
            handle.onProgress(status -> {
                if (status.recorded() > WIDTH) {
                    begun.complete(status);
                }
            });
            assertThat(begun.get(60, TimeUnit.SECONDS).state()).isEqualTo(GraphStatus.State.RUNNING);

            server.stop();
            try {
                endless.cancel("this cannot be recorded yet");
                // A scaler is told that the need is unknown, and never that there is none.
                assertThat(awaitDemand(admin, slots -> slots.orElse(0) == 0)).isEmpty();
            } finally {
                server.startAgain();
            }

            assertThat(handle.result().toCompletableFuture().get(180, TimeUnit.SECONDS))
                    .isEqualTo(Mixing.sequentially(LAYERS, WIDTH, 1));
            awaitDemand(admin, OptionalDouble::isPresent);
        }
    }

    private AkkordNode node() {
        String settings = SharedServer.settings(SharedServer.journal()) + "akkord.directory = \"" + directory
                + "\", akkord.worker.slots = 4";
        return AkkordNode.start(ConfigFactory.parseString(settings).withFallback(ConfigFactory.load()), "local");
    }

    /** Returns the first answer that is wanted. It is empty if the cluster cannot say how many slots it needs. */
    private static OptionalDouble awaitDemand(ClusterAdmin admin, Predicate<OptionalDouble> wanted) {
        return Stream.generate(() -> demand(admin)).filter(wanted).findFirst().orElseThrow();
    }

    private static OptionalDouble demand(ClusterAdmin admin) {
        try {
            return OptionalDouble.of(admin.workload(Duration.ofSeconds(1)).slots());
        } catch (AkkordException unknown) {
            assertThat(unknown).hasMessageContaining("cannot determine how many workers it needs");
            return OptionalDouble.empty();
        }
    }

    static boolean untilCancelled() throws InterruptedException {
        return new CountDownLatch(1).await(5, TimeUnit.MINUTES);
    }
}
