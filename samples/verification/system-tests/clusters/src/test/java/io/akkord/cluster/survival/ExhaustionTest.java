package io.akkord.cluster.survival;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.akkord.Akkord;
import io.akkord.LocalOptions;
import io.akkord.Statuses;
import io.akkord.api.GraphHandle;
import io.akkord.api.GraphStatus;
import io.akkord.api.Results;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.cluster.process.JavaCommand;
import io.akkord.samples.chaos.ground.SmallDisk;
import io.akkord.table.Tables;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** One job takes all of the heap or the disk of an embedded session. */
@Timeout(600)
class ExhaustionTest {

    private static final int DISK_MEGABYTES = 360;

    @TempDir
    Path directory;

    private void assertThatOrdersSurvive(int rounds) throws Exception {
        Process program = JavaCommand.of("-Xmx64m", Exhausting.class.getName(), directory.toString(), "" + rounds)
                .redirectErrorStream(true)
                .start();
        try {
            String output = program.inputReader().readAllAsString();
            assertThat(output).contains(rounds + " right, " + rounds + " paid", "the deadline of 200 ms passed");
            assertThat(program.waitFor()).isZero();
        } finally {
            program.destroyForcibly();
        }
    }

    @Test
    void ordersAndDeadlinesSurviveATaskThatFillsTheHeap() throws Exception {
        assertThatOrdersSurvive(3);
    }

    @Test
    @Tag("release")
    void ordersAndDeadlinesSurviveFiftyTasksThatFillTheHeap() throws Exception {
        assertThatOrdersSurvive(50);
    }

    static byte[] chunk(int number) {
        byte[] bytes = new byte[4 << 20];
        Arrays.fill(bytes, (byte) number);
        return bytes;
    }

    static int count(List<byte[]> chunks) {
        return chunks.size();
    }

    static Stream<Named<Consumer<Session>>> jobsThatSpill() {
        return Stream.of(
                Named.of(
                        "a query",
                        akkord -> Tables.in(akkord)
                                .sql(
                                        "select count(*) from (select distinct repeat(md5(i::varchar), 8) from range(5000000) t(i))")
                                .rows()),
                Named.of(
                        "large results",
                        akkord -> akkord.compute(Task.gather(IntStream.range(0, 100)
                                        .mapToObj(number -> Task.call(ExhaustionTest::chunk, number))
                                        .toList())
                                .map(ExhaustionTest::count))));
    }

    private SmallDisk mount() {
        assumeTrue("root".equals(System.getProperty("user.name")), "only root can make disks");
        return SmallDisk.mount(directory.resolve("disk"), DISK_MEGABYTES);
    }

    private static Session open(SmallDisk disk) {
        return Akkord.local(LocalOptions.DEFAULT
                .withDirectory(disk.directory().resolve("data"))
                .withSetting("akkord.worker.memory-limit", "16 MiB")
                .withSetting("akkord.worker.working-memory", "128 MiB"));
    }

    @ParameterizedTest
    @MethodSource("jobsThatSpill")
    void onlyTheJobThatSpillsTooMuchFailsAndItsSpaceIsFreed(Consumer<Session> job) {
        try (SmallDisk disk = mount();
                Session akkord = open(disk)) {
            GraphHandle<Integer> order = akkord.submit("order", Task.call(Exhausting::order, 1));

            assertThatThrownBy(() -> job.accept(akkord)).hasMessageContainingAll("too full", "akkord.storage.spill");

            akkord.signal("order", "tip", 1);
            assertThat(order.await()).isEqualTo(2);
            assertThat(akkord.compute(Task.call(Exhausting::pay, 3))).isEqualTo(3);
            while (disk.directory().toFile().getUsableSpace() >> 20 < DISK_MEGABYTES - 10) {
                akkord.compute(Task.after(Duration.ofMillis(50)));
            }
        }
    }

    @Test
    void aGraphCanBeCancelledOnADiskWithoutAFreeByte() {
        try (SmallDisk disk = mount();
                Session akkord = open(disk)) {
            GraphHandle<Integer> job = akkord.submit("job", Task.awaiting("never", Integer.class));
            disk.fill(0);
            Statuses.awaitMessage(job, "paused");

            assertThat(Results.await(job.cancel("full")).state()).isEqualTo(GraphStatus.State.CANCELLED);

            disk.free();
        }
    }
}
