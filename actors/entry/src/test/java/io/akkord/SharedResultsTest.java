package io.akkord;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.akkord.api.Graph;
import io.akkord.api.GraphCancelledException;
import io.akkord.api.GraphFilter;
import io.akkord.api.GraphHandle;
import io.akkord.api.GraphId;
import io.akkord.api.GraphNotFoundException;
import io.akkord.api.GraphOptions;
import io.akkord.api.OpenGraph;
import io.akkord.api.Results;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.api.TaskFailedException;
import io.akkord.api.TaskFuture;
import io.akkord.cluster.cli.CommandRun;
import io.akkord.cluster.node.ClusterClient;
import java.io.File;
import java.io.FileNotFoundException;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class SharedResultsTest extends InEverySession {

    private static final int LARGE = 1_000_000;

    private final String name = newName();
    private final GraphId other = new GraphId(name);

    @ParameterizedTest
    @MethodSource("all")
    void aGraphWaitsForSmallAndLargeResultsOfAnother(Session session) {
        Task<String> small = Task.awaiting("word", String.class).withKey("small");
        session.submit(
                Graph.of(List.of(
                        small, Task.combine(String::repeat, small, LARGE).withKey("large"))),
                GraphOptions.DEFAULT.withId(name));
        GraphHandle<String> reader = session.submit(Task.combine(
                String::concat, Task.of(other, "small", String.class), Task.of(other, "large", String.class)));

        session.signal(other, "word", "x");

        assertThat(reader.await()).isEqualTo("x".repeat(LARGE + 1));
    }

    @ParameterizedTest
    @MethodSource("all")
    void aReaderKeepsWhatItHasTakenWhenItsNameIsPublishedAnew(Session session) {
        Task<String> text = session.publish(name, Task.call(String::repeat, "a", LARGE));
        Task<String> later = Task.combine(String::concat, text, Task.awaiting("end", String.class))
                .withKey("later");
        GraphHandle<?> reader = session.submit(
                Graph.of(List.of(text.map(String::length).withKey("length"), later)), GraphOptions.DEFAULT);
        assertThat(Results.await(reader.result("length"))).isEqualTo(LARGE);
        Task<String> next = Task.call(String::repeat, "b", LARGE);
        assertThatThrownBy(() -> session.publish(name, next)).hasMessageContaining("the name is already used");

        session.unpublish(name);
        assertThat(Results.await(session.graphs(GraphFilter.ALL.withPrefix("published." + name))))
                .isEmpty();
        session.publish(name, next);
        session.signal(reader.id(), "end", ".");

        assertThat(Results.await(reader.result("later"))).isEqualTo("a".repeat(LARGE) + ".");
        assertThat(session.compute(session.published(name, String.class))).isEqualTo("b".repeat(LARGE));
    }

    @ParameterizedTest
    @MethodSource("all")
    void aScatteredValueIsTheSameWorkEachTimeUntilItIsReleased(Session session) {
        String value = name.repeat(50_000);
        Task<String> scattered = session.scatter(value);

        assertThat(session.compute(name, scattered.map(String::length))).isEqualTo(value.length());
        assertThat(session.compute(name, session.scatter(value).map(String::length)))
                .isEqualTo(value.length());

        session.release(scattered);
        assertThatThrownBy(() -> session.compute(scattered)).cause().hasMessageContaining("scatter it again");
        assertThat(session.compute(session.scatter(value))).isEqualTo(value);
    }

    @ParameterizedTest
    @MethodSource("withWorkers")
    void aScatteredValueIsOnTheDiskOnceHoweverManyGraphsHaveReadIt(Session session) {
        byte[] value = new byte[8 * LARGE];
        new Random(name.hashCode()).nextBytes(value);
        long before = bytesOnDisk();

        Task<byte[]> scattered = session.scatter(value);
        for (int i = 0; i < 3; i++) {
            assertThat(session.<Integer>compute(scattered.map(SharedResultsTest::hash)))
                    .isEqualTo(hash(value));
        }

        assertThat(bytesOnDisk() - before).isLessThan(value.length * 3L / 2);
    }

    public static int hash(byte[] bytes) {
        return Arrays.hashCode(bytes);
    }

    private static long bytesOnDisk() {
        return bytesIn(data.toFile());
    }

    private static long bytesIn(File file) {
        File[] inside = file.listFiles();
        return inside == null
                ? file.length()
                : Arrays.stream(inside).mapToLong(SharedResultsTest::bytesIn).sum();
    }

    @ParameterizedTest
    @MethodSource("all")
    void aReaderFailsWithTheReasonWhyThereIsNoResult(Session session) {
        assertThatThrownBy(() -> session.compute(session.<String>published(name)))
                .cause()
                .isInstanceOf(GraphNotFoundException.class)
                .hasMessageContaining("publish it");
        GraphHandle<?> owner = session.submit(
                Graph.of(List.of(
                        new Gates.Gate().failing(1).withKey("failing"),
                        Task.literal(1).withKey("number"),
                        Task.after(LONG).withKey("late"),
                        Task.of(other, "number").withKey("itself"))),
                GraphOptions.DEFAULT.withId(name));

        assertThat(failure(session, "failing")).isInstanceOf(FileNotFoundException.class);
        assertThat(failure(session, "number")).hasMessageContaining("is a java.lang.Integer, not a java.lang.String");

        assertThat(failure(session, "itself")).hasMessageContaining("the same graph that waits");
        Results.await(owner.cancel("enough"));
        assertThat(failure(session, "late")).isInstanceOf(GraphCancelledException.class);
    }

    private Throwable failure(Session session, String key) {
        return catchThrowable(() -> session.compute(Task.of(other, key, String.class)))
                .getCause();
    }

    @ParameterizedTest
    @MethodSource("all")
    void aReaderThatFoundNothingFindsItWhenItIsRetried(Session session) {
        try (OpenGraph graph = session.open()) {
            TaskFuture<Integer> reader = graph.submit(session.published(name, Integer.class));
            assertThatThrownBy(reader::await).isInstanceOf(TaskFailedException.class);

            session.publish(name, Task.literal(7));

            assertThat(reader.retry().await()).isEqualTo(7);
        }
    }

    @Test
    void anOperatorDeletesWhatHasEndedAndNothingElse() {
        Session session = node.akkord();
        Task<String> word = session.publish(name, Task.awaiting("word", String.class));
        String[] delete = {
            "delete", "published." + name, "--cluster", node.address().toString()
        };

        assertThat(CommandRun.of(ClusterClient::connect, delete).err()).contains("has not finished");
        session.signal("published." + name, "word", "x");
        assertThat(session.compute(word)).isEqualTo("x");

        assertThat(CommandRun.of(ClusterClient::connect, delete).code()).isZero();
        assertThatThrownBy(() -> session.compute(word)).cause().hasMessageContaining("there is no graph");
    }

    @ParameterizedTest
    @MethodSource("all")
    void aKeyIsWaitedForAsLongAsItsGraphMayGrowIt(Session session) {
        session.submit(
                name,
                Task.awaiting("word", String.class)
                        .flatMap(word -> Task.literal(word).withKey("grown").checkpointed()));
        GraphHandle<String> reader = session.submit(Task.of(other, "grown", String.class));

        session.signal(other, "word", "x");

        assertThat(reader.await()).isEqualTo("x");
        assertThat(failure(session, "absent"))
                .isInstanceOf(GraphNotFoundException.class)
                .hasMessageContaining("absent");
    }

    @ParameterizedTest
    @MethodSource("all")
    void anOpenGraphReadsANameAnewAndWorkThatFailedIsPublishedAgain(Session session) {
        Task<Integer> frail = new Gates.Gate().failing(1);
        try (OpenGraph graph = session.open()) {
            assertThat(graph.submit(session.publish(name, Task.literal(7))).await())
                    .isEqualTo(7);
            session.unpublish(name);
            assertThatThrownBy(graph.submit(session.publish(name, frail))::await)
                    .isInstanceOf(TaskFailedException.class);

            assertThat(graph.submit(session.publish(name, frail)).await()).isEqualTo(1);
        }
    }
}
