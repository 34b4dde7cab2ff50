package io.akkord.cluster.survival;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.Akkord;
import io.akkord.LocalOptions;
import io.akkord.Statuses;
import io.akkord.api.Entity;
import io.akkord.api.GraphHandle;
import io.akkord.api.GraphId;
import io.akkord.api.Results;
import io.akkord.api.RetryPolicy;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.api.TaskFailedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The checkpoint directory is replaced by an empty mount point, and comes back whole. */
@Timeout(90)
class StoreOutageTest {
    private static final String WAITS = "waits for the checkpoint store";
    private static final String LARGE = "x".repeat(10_000);
    private static final List<String> LEDGER = new CopyOnWriteArrayList<>();

    @TempDir
    Path directory;

    private Path store;
    private Session akkord;

    static String act(String what) {
        LEDGER.add(what);
        return LARGE;
    }

    private static Task<String> charge() {
        return Task.call(StoreOutageTest::act, "card").effect();
    }

    static String saga() {
        String outcome = "paid by card";
        try {
            Session.current().compute(charge().withRetry(RetryPolicy.tries(3)).withDeadline(Duration.ofSeconds(1)));
        } catch (TaskFailedException declined) {
            outcome = "declined";
        }
        Session.current().compute(go());
        return outcome;
    }

    private static Task<Boolean> go() {
        return Task.awaiting("go", Boolean.class);
    }

    @BeforeEach
    void open() {
        LEDGER.clear();
        store = directory.resolve("checkpoints");
        akkord = Akkord.local(LocalOptions.DEFAULT.withDirectory(directory).withThreads(4));
    }

    @AfterEach
    void close() {
        akkord.close();
    }

    /** Afterwards no result is in memory. */
    private void restart() {
        akkord.close();
        akkord = Akkord.local(directory);
    }

    private void unmount() throws IOException {
        Files.move(store, directory.resolve("away"));
        Files.createDirectory(store);
    }

    private void mount() throws IOException {
        assertThat(store).isEmptyDirectory();
        Files.delete(store);
        Files.move(directory.resolve("away"), store);
    }

    private void runATimerOfTwoSeconds() {
        akkord.compute(Task.awaiting("never", Boolean.class, Duration.ofSeconds(2)));
    }

    @Test
    void onlyTheWriteIsRepeatedAndTheDeadlineDoesNotCountIt() throws IOException {
        unmount();
        GraphHandle<String> order =
                akkord.submit("order", Task.call(StoreOutageTest::saga).impure());
        assertThat(Statuses.awaitMessage(order, WAITS)).contains("mount the store");
        runATimerOfTwoSeconds();

        mount();
        akkord.signal("order", "go", true);

        assertThat(order.await()).isEqualTo("paid by card");
        assertThat(LEDGER).containsExactly("card");
    }

    @Test
    void aShutdownDuringTheWaitRecordsNoFailure() throws IOException {
        unmount();
        Statuses.awaitMessage(akkord.submit("order", charge()), WAITS);

        akkord.close();
        mount();
        akkord = Akkord.local(directory);

        assertThat(akkord.attach("order", String.class).await()).isEqualTo(LARGE);
    }

    @Test
    void aTerminatedGraphGivesUpItsWriteAndItsSlot() throws IOException {
        akkord.close();
        akkord = Akkord.local(LocalOptions.DEFAULT.withDirectory(directory).withThreads(1));
        unmount();
        GraphHandle<String> order = akkord.submit("order", charge());
        Statuses.awaitMessage(order, WAITS);

        Results.await(order.terminate("not needed"));

        assertThat(akkord.<String>compute(Task.call(() -> "free"))).isEqualTo("free");
    }

    @Test
    void aReplayWaitsForTheRecordedReplyOfAnEffect() throws IOException {
        Statuses.awaitMessage(
                akkord.submit("order", Task.call(StoreOutageTest::saga).impure()), "\"go\"");
        restart();
        unmount();
        akkord.signal("order", "go", true);
        GraphHandle<String> order = akkord.attach("order", String.class);
        assertThat(Statuses.awaitMessage(order, WAITS)).contains("StoreOutageTest.act", "--declare-lost");

        mount();

        assertThat(order.await()).isEqualTo("paid by card");
        assertThat(LEDGER).containsExactly("card");
    }

    @Test
    void anEntityKeepsItsStateAndAClientGetsItsOutput() throws Exception {
        log().call(text -> text.append(LARGE).length());
        akkord.compute("order", charge());
        restart();
        unmount();
        CompletionStage<String> output = akkord.attach("order", String.class).result();
        CompletableFuture<Integer> length = CompletableFuture.supplyAsync(
                () -> log().call(text -> text.append('!').length()));
        runATimerOfTwoSeconds();
        assertThat(length).isNotDone();

        mount();

        assertThat(length.get()).isEqualTo(LARGE.length() + 1);
        assertThat(Results.await(output)).isEqualTo(LARGE);
    }

    private Entity<StringBuilder> log() {
        return akkord.entity("log", () -> new StringBuilder());
    }

    @Test
    void largeSignalsAndResultsOfOtherGraphsArriveAfterTheOutage() throws IOException {
        akkord.compute("order", charge());
        Task<Integer> reading =
                go().flatMap(go -> Task.awaiting("text", String.class).map(String::length));
        GraphHandle<Integer> early = akkord.submit("early", reading);
        GraphHandle<String> late = akkord.submit("late", Task.awaiting("text", String.class));
        akkord.signal("early", "text", LARGE);
        unmount();
        GraphHandle<Boolean> sender = akkord.submit(
                "sender",
                Task.call(() -> {
                            Session.current().signal("late", "text", LARGE);
                            return true;
                        })
                        .impure());
        GraphHandle<String> imported = akkord.submit("import", Task.<String>of(new GraphId("order"), "result"));
        akkord.signal("early", "go", true);
        Statuses.awaitMessage(early, "--declare-lost");
        runATimerOfTwoSeconds();

        mount();

        assertThat(early.await()).isEqualTo(LARGE.length());
        assertThat(sender.await()).isTrue();
        assertThat(late.await()).isEqualTo(LARGE);
        assertThat(imported.await()).isEqualTo(LARGE);
    }
}
