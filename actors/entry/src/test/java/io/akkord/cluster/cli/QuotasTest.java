package io.akkord.cluster.cli;

import static io.akkord.cluster.cli.GuardedCluster.token;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import io.akkord.api.GraphHandle;
import io.akkord.api.GraphId;
import io.akkord.api.GraphOptions;
import io.akkord.api.OpenGraph;
import io.akkord.api.Results;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.cluster.node.ClusterClient;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(240)
class QuotasTest {

    private static final int SLOTS = 2;
    private static final AtomicInteger RUNNING = new AtomicInteger();
    private static final AtomicInteger MOST = new AtomicInteger();
    private static final CountDownLatch ALL_SLOTS = new CountDownLatch(SLOTS);
    private static final CountDownLatch TOO_MANY = new CountDownLatch(1);

    @TempDir
    Path directory;

    /** The first ones wait for each other, and each for a moment for one too many. */
    static int crowd(int number) throws InterruptedException {
        if (MOST.accumulateAndGet(RUNNING.incrementAndGet(), Math::max) > SLOTS) {
            TOO_MANY.countDown();
        }
        ALL_SLOTS.countDown();
        ALL_SLOTS.await();
        TOO_MANY.await(20, TimeUnit.MILLISECONDS);
        RUNNING.decrementAndGet();
        return number;
    }

    static int fibonacci(int n) {
        return n < 2
                ? n
                : Session.current()
                        .compute(List.of(
                                Task.literal(n - 1).map(QuotasTest::fibonacci),
                                Task.literal(n - 2).map(QuotasTest::fibonacci)))
                        .stream()
                        .mapToInt(Integer::intValue)
                        .sum();
    }

    static byte[] noise(int length) {
        byte[] bytes = new byte[length];
        new SplittableRandom(length).nextBytes(bytes);
        return bytes;
    }

    private static Task<List<Integer>> crowdOf(int first) {
        return Task.gather(IntStream.range(first, first + 20)
                .mapToObj(i -> Task.literal(i).map(QuotasTest::crowd))
                .toList());
    }

    private static Task<String> waiting() {
        return Task.awaiting("go", String.class);
    }

    private String user(String name, String quota) {
        return token(directory, name, "submitter") + "akkord.access.users." + name + "." + quota + "\n";
    }

    @Test
    void theGraphsOfAnOwnerShareTheSlotsOfTheQuotaAndThoseThatWaitOrArePausedHoldNone() {
        try (GuardedCluster cluster =
                        new GuardedCluster(directory, ConfigFactory.empty(), user("ada", "slots = " + SLOTS));
                Session ada = cluster.as("ada")) {
            ada.submit(waiting());
            List<GraphHandle<List<Integer>>> graphs = IntStream.of(0, 100, 200)
                    .mapToObj(first -> ada.submit(crowdOf(first)))
                    .toList();

            assertThat(graphs).allSatisfy(graph -> assertThat(graph.await()).hasSize(20));
            assertThat(MOST).hasValue(SLOTS);
            try (OpenGraph paused = ada.open(GraphOptions.DEFAULT.withId("paused"));
                    ClusterClient operator = cluster.client(
                            "akkord.access.token-file", directory.resolve("ada"), cluster.coordinator())) {
                paused.submit(Task.gather(IntStream.range(300, 900)
                        .mapToObj(i -> Task.call(QuotasTest::crowd, i))
                        .toList()));
                paused.submit(Task.call(QuotasTest::crowd, -1).withPriority(9)).await();
                operator.admin().requests().pause(GraphId.of("paused"), "ada", "");
                assertThat(ada.compute(crowdOf(1_000))).hasSize(20);
                Results.await(ada.attach("paused").terminate("done"));
            }
            assertThat(ada.compute(Task.literal(7).map(QuotasTest::fibonacci))).isEqualTo(13);
        }
    }

    @Test
    void openGraphsAndStoredBytesCountOverARestartUntilTheyEndOrAreDeleted() {
        String users = user("ada", "open-graphs = 2") + user("bob", "stored-bytes = 100 KiB");
        try (GuardedCluster cluster = new GuardedCluster(directory, ConfigFactory.empty(), users);
                Session ada = cluster.as("ada");
                Session bob = cluster.as("bob")) {
            ada.submit("first", waiting());
            IntStream.range(1, 4).forEach(n -> ada.compute(Task.literal(n).map(QuotasTest::noise)));
            ada.submit("second", waiting());
            bob.compute("large", Task.literal(200_000).map(QuotasTest::noise));

            Task<Integer> inManyParts = Task.literal("x".repeat(2_000_000)).map(RightsTest::length);
            assertThatThrownBy(() -> ada.submit("third", inManyParts)).hasMessageContaining("ada has 2 graphs open");
        }
        try (GuardedCluster cluster = new GuardedCluster(directory, ConfigFactory.empty(), users);
                Session ada = cluster.as("ada");
                Session bob = cluster.as("bob")) {
            assertThatThrownBy(() -> ada.submit("third", waiting())).hasMessageContaining("open-graphs");
            assertThatThrownBy(() -> bob.submit("more", waiting())).hasMessageContaining("the quota is 102400");

            ada.signal("first", "go", "on");
            ada.attach("first").await();
            bob.delete(new GraphId("large"));

            assertThat(ada.submit("third", waiting()).id().value()).isEqualTo("third");
            assertThat(bob.submit("more", waiting()).id().value()).isEqualTo("more");
        }
    }
}
