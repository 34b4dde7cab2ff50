package io.akkord;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.GraphHandle;
import io.akkord.api.OpenGraph;
import io.akkord.api.Results;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.api.TaskFuture;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A queue of jobs: one named graph for each job, and one job at a time. The jobs are methods of a registered instance. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class QueueOrderTest {
    private static final class Mailer {
        final List<String> sent = new CopyOnWriteArrayList<>();
        final CountDownLatch begun = new CountDownLatch(1);
        final CountDownLatch released = new CountDownLatch(1);

        boolean send(String name) throws InterruptedException {
            begun.countDown();
            released.await();
            return sent.add(name);
        }

        Task<Boolean> queued(String name, int priority) {
            return Task.call(this::send, name).effect().withLimit("mail", 1).withPriority(priority);
        }
    }

    @TempDir
    private Path directory;

    private Session start(Mailer mailer) {
        return Akkord.local(LocalOptions.DEFAULT
                .withDirectory(directory)
                .withThreads(2)
                .withSetting("akkord.local.resume", "on")
                .withInstance("mailer", mailer));
    }

    private static void awaitHeldBack(GraphHandle<?> graph) {
        while (!Results.await(graph.status()).message().orElse("").contains("waits for limit")) {
            Thread.yield();
        }
    }

    private static void awaitDispatched(GraphHandle<?> graph, int tasks) {
        while (Results.await(graph.status()).dispatched() < tasks) {
            Thread.yield();
        }
    }

    /** The names are such that neither their order nor its reverse is that of the submissions. */
    private static void fill(Session akkord, Mailer mailer, String prefix) throws InterruptedException {
        akkord.submit(prefix + "first", mailer.queued("first", 0));
        mailer.begun.await();
        List<String> names = List.of("m", "z", "a", "urgent", "k", "idle", "b");
        for (String name : names) {
            int priority = Map.of("urgent", 1000, "idle", -1).getOrDefault(name, 0);
            awaitHeldBack(akkord.submit(prefix + name, mailer.queued(name, priority)));
        }
    }

    @Test
    void jobsRunByPriorityAndThenByAgeAlsoAfterARestart() throws InterruptedException {
        Mailer interrupted = new Mailer();
        try (Session akkord = start(interrupted)) {
            fill(akkord, interrupted, "old-");
        }

        Mailer mailer = new Mailer();
        mailer.released.countDown();
        try (Session akkord = start(mailer)) {
            akkord.attach("old-idle", Boolean.class).await();
        }

        assertThat(interrupted.sent).isEmpty();
        assertThat(mailer.sent).containsExactly("urgent", "first", "m", "z", "a", "k", "b", "idle");
    }

    @Test
    void anUrgentJobOvertakesThoseThatWaitInOtherGraphsAndInItsOwn() throws InterruptedException {
        Mailer mailer = new Mailer();
        try (Session akkord = start(mailer);
                OpenGraph bulk = akkord.open()) {
            fill(akkord, mailer, "");
            bulk.submit(Task.literal("the graph exists")).await();
            List<TaskFuture<Boolean>> all = IntStream.range(0, 10)
                    .mapToObj(number -> bulk.submit(mailer.queued("bulk", 0)))
                    .toList();
            awaitDispatched(akkord.attach(bulk.id()), 4);
            bulk.submit(mailer.queued("late", 500));
            awaitDispatched(akkord.attach(bulk.id()), 5);
            awaitHeldBack(akkord.submit("last", mailer.queued("last", -2)));
            mailer.released.countDown();
            all.forEach(TaskFuture::await);
        }

        assertThat(mailer.sent).startsWith("first", "urgent", "late", "m", "z", "a", "k", "b", "bulk");
    }

    @Test
    void instancesAreRefusedTogetherWithWorkerProcesses() {
        assertThatThrownBy(
                        () -> Akkord.local(LocalOptions.DEFAULT.withProcesses(1).withInstance("mailer", new Mailer())))
                .hasMessageContaining("instances exist in this JVM only");
    }
}
