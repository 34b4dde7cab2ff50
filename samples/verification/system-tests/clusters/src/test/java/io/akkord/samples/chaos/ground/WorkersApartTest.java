package io.akkord.samples.chaos.ground;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import io.akkord.api.GraphHandle;
import io.akkord.api.GraphStatus;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.cluster.node.NodeStartException;
import io.akkord.cluster.process.Ground;
import io.akkord.cluster.process.ProcessCluster;
import io.akkord.cluster.process.ProcessCluster.Plan;
import io.akkord.cluster.settings.HostPort;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Two workers that reach their coordinator and not each other, in networks of their own. */
@Timeout(200)
class WorkersApartTest {

    private static final NodeId COORDINATOR = new NodeId(true, 0);
    private static final NodeId ONE = new NodeId(false, 0);
    private static final NodeId OTHER = new NodeId(false, 1);
    private static final int BLOCKS = 16;
    /** Too large for a message: the reader has to fetch it. */
    private static final int BYTES = 200_000;

    /** Each node in its network. */
    private record Apart(Networks networks) implements Ground {

        @Override
        public Seat coordinator(int number) {
            return seat(new NodeId(true, number));
        }

        @Override
        public Seat worker(int number) {
            return seat(new NodeId(false, number));
        }

        private Seat seat(NodeId node) {
            return new Seat(networks.prefix(node), new HostPort(networks.address(node), 2551), List.of());
        }

        @Override
        public String clientHost() {
            return networks.ownAddress();
        }
    }

    @TempDir
    Path directory;

    static byte[] block(int number) throws InterruptedException {
        TimeUnit.MILLISECONDS.sleep(100);
        return new byte[BYTES + number];
    }

    static int bytes(List<byte[]> blocks) {
        return blocks.stream().mapToInt(block -> block.length).sum();
    }

    private static Networks networks() {
        try {
            return Networks.make(List.of(COORDINATOR, ONE, OTHER));
        } catch (NodeStartException e) {
            return abort("left out, as no network can be cut here: " + e.getMessage());
        }
    }

    /** In every build, {@code ChaosProcessesTest} cuts real networks and {@code SoakTest} parts simulated workers. */
    @Test
    @Tag("release")
    void bothGoOnAndWhatOneNeedsOfTheOtherIsMadeAgain() throws Exception {
        try (Networks networks = networks();
                ProcessCluster cluster = ProcessCluster.start(Plan.of(directory, 2), new Apart(networks));
                Session session = cluster.connect()) {
            networks.deafen(ONE, OTHER);
            networks.deafen(OTHER, ONE);
            List<Task<byte[]>> blocks = IntStream.range(0, BLOCKS)
                    .mapToObj(number -> Task.call(WorkersApartTest::block, number))
                    .toList();
            GraphHandle<Integer> sum = session.submit("sum", Task.gather(blocks).map(WorkersApartTest::bytes));
            CompletableFuture<String> told = new CompletableFuture<>();
            sum.onProgress(status -> status.message()
                    .filter(message -> message.contains("cannot reach each other"))
                    .ifPresent(told::complete));
            assertThat(sum.result().toCompletableFuture().get(2, TimeUnit.MINUTES))
                    .isEqualTo(BLOCKS * BYTES + BLOCKS * (BLOCKS - 1) / 2);
            assertThat(told)
                    .isCompletedWithValueMatching(message -> message.contains(networks.address(ONE) + ":2551")
                            && message.contains(networks.address(OTHER) + ":2551"));
            GraphStatus end = sum.status().toCompletableFuture().get(1, TimeUnit.MINUTES);
            assertThat(end.recomputed()).isPositive();
            assertThat(end.attemptsLost()).isZero();
        }
    }
}
