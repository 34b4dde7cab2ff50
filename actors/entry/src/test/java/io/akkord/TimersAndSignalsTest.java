package io.akkord;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.GraphCancelledException;
import io.akkord.api.GraphFilter;
import io.akkord.api.GraphHandle;
import io.akkord.api.GraphId;
import io.akkord.api.GraphNotFoundException;
import io.akkord.api.GraphRejectedException;
import io.akkord.api.GraphStatus;
import io.akkord.api.OpenGraph;
import io.akkord.api.Results;
import io.akkord.api.Schedule;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.api.TaskCancelledException;
import io.akkord.api.TaskFuture;
import io.akkord.api.TaskOptions;
import io.akkord.api.TaskValues;
import io.akkord.api.WaitTimeoutException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class TimersAndSignalsTest extends InEverySession {

    private static final Map<String, BlockingQueue<Instant>> RUNS = new ConcurrentHashMap<>();

    private final String name = newName();

    public static Task<String> words(String before) {
        return before.endsWith(".")
                ? Task.literal(before)
                : Task.combine(String::concat, before, Task.awaiting("word", String.class))
                        .flatMap(TimersAndSignalsTest::words);
    }

    public static String twoWords() {
        Session akkord = Session.current();
        akkord.compute(Task.after(SHORT));
        return akkord.compute(Task.awaiting("word", String.class))
                + akkord.compute(Task.awaiting("word", String.class));
    }

    public static boolean note(String list, Instant due) {
        return runs(list).add(due);
    }

    private static BlockingQueue<Instant> runs(String list) {
        return RUNS.computeIfAbsent(list, any -> new LinkedBlockingQueue<>());
    }

    @ParameterizedTest
    @MethodSource("all")
    void timersAreNotEarlyAndPassValuesOn(Session session) {
        long began = System.currentTimeMillis();
        Task<Instant> timer = Task.after(SHORT);
        Task<Instant> past = Task.at(Instant.EPOCH);
        Task<String> late = Task.literal("x").delayedBy(SHORT).delayedBy(SHORT);

        TaskValues values = session.computeAll(timer, past, late);

        assertThat(values.get(timer).toEpochMilli()).isBetween(began + SHORT.toMillis(), System.currentTimeMillis());
        assertThat(values.get(past)).isEqualTo(Instant.EPOCH);
        assertThat(values.get(late)).isEqualTo("x");
        assertThat(System.currentTimeMillis() - began).isGreaterThanOrEqualTo(2 * SHORT.toMillis());
    }

    @ParameterizedTest
    @MethodSource("all")
    void eachSignalIsTakenOnceAndInItsOrderWhateverItsSize(Session session) {
        GraphHandle<String> graph = session.submit(name, words(""));
        List<String> words = List.of("a", "a", "b".repeat(5_000), "c".repeat(2_000_000), ".");

        words.forEach(word -> session.signal(name, "word", word));

        assertThat(graph.await()).isEqualTo(String.join("", words));
    }

    @ParameterizedTest
    @MethodSource("all")
    void aNameWithSpacesOrOfAnyLengthWorksWhereverANameIsTaken(Session session) {
        String prefix = name + " Invoice\t";
        List<String> names = List.of(prefix + "7", prefix + "7 ", prefix + "ü".repeat(1000));
        names.forEach(each -> session.submit(each, Task.awaiting("word", String.class)));

        names.forEach(each -> session.signal(each, "word", each));

        for (String each : names) {
            assertThat(session.attach(each, String.class).await()).isEqualTo(each);
            assertThat(session.compute(each, Task.awaiting("word", String.class)))
                    .isEqualTo(each);
        }
        assertThat(Results.await(session.graphs(GraphFilter.ALL.withPrefix(prefix))))
                .extracting(GraphStatus::id)
                .containsExactlyInAnyOrderElementsOf(
                        names.stream().map(GraphId::of).toList());
    }

    @ParameterizedTest
    @MethodSource("all")
    void aPrefixLongerThanAnIdKeepsIsAnErrorOnlyWhereItCannotDecide(Session session) {
        String start = (name + "x".repeat(100)).substring(0, 100);
        GraphFilter filter = GraphFilter.ALL.withPrefix(start).withStates(GraphStatus.State.COMPLETED);
        session.compute(start + "-short", Task.literal(1));
        session.compute(start.substring(0, 99) + "y", Task.literal(2));
        assertThat(Results.await(session.graphs(filter)))
                .extracting(GraphStatus::id)
                .containsExactly(new GraphId(start + "-short"));

        session.compute(start + "-long".repeat(10), Task.literal(3));

        assertThatThrownBy(() -> Results.await(session.graphs(filter))).hasMessageContaining("use a shorter prefix");
    }

    @ParameterizedTest
    @MethodSource("all")
    void aBodyWaitsForTimersAndForSignalsThatCameBeforeItAsked(Session session) {
        GraphHandle<String> graph = session.submit(name, Task.call(TimersAndSignalsTest::twoWords));

        session.signal(name, "word", "x");
        session.signal(name, "word", "y");

        assertThat(graph.await()).isEqualTo("xy");
    }

    @ParameterizedTest
    @MethodSource("all")
    void aSignalOfAnotherTypeOrForNoRunningGraphIsRefusedAndHarmsNothing(Session session) {
        assertThatThrownBy(() -> session.signal(name, "approved", true)).isInstanceOf(GraphNotFoundException.class);
        GraphHandle<Boolean> graph = session.submit(name, Task.awaiting("approved", boolean.class));

        assertThatThrownBy(() -> session.signal(name, "approved", "yes"))
                .isInstanceOf(GraphRejectedException.class)
                .hasMessageContaining("is a java.lang.String, and the graph waits for a java.lang.Boolean");
        session.signal(name, "approved", true);

        assertThat(graph.await()).isTrue();
        assertThatThrownBy(() -> session.signal(name, "approved", false)).hasMessageContaining("has ended");
    }

    @ParameterizedTest
    @MethodSource("all")
    void aSignalWithALimitIsThereOrEmpty(Session session) {
        GraphHandle<List<Optional<Integer>>> graph = session.submit(
                name,
                Task.gather(
                        List.of(Task.awaiting("a", Integer.class, SHORT), Task.awaiting("b", Integer.class, LONG))));

        session.signal(name, "b", 2);

        assertThat(graph.await()).containsExactly(Optional.empty(), Optional.of(2));
    }

    @ParameterizedTest
    @MethodSource("all")
    void whatWaitsTakesNoSlotSaysWhatForAndCanBeCancelled(Session session) {
        GraphHandle<?> graph = session.submit(Task.gather(Stream.generate(() -> Task.awaiting("go", String.class))
                .limit(1000)
                .toList()));

        assertThat(session.compute(Task.call(Gates::add, 1, 2))).isEqualTo(3);
        assertThat(Results.await(graph.status()).message()).contains("task signal#0 waits for the signal \"go\"");
        Results.await(graph.cancel("enough"));
        assertThatThrownBy(graph::await).isInstanceOf(GraphCancelledException.class);
        assertThatThrownBy(() -> session.compute(Task.after(LONG), SHORT)).isInstanceOf(WaitTimeoutException.class);
    }

    @ParameterizedTest
    @MethodSource("all")
    void aFutureThatWaitsIsCancelledAndRetriedLikeAnyOther(Session session) {
        try (OpenGraph graph = session.open()) {
            TaskFuture<String> word = graph.submit(Task.awaiting("word", String.class));
            TaskFuture<Integer> length = graph.submit(word.task().map(String::length));

            assertThat(word.cancel()).isTrue();
            session.signal(graph.id(), "word", "four");
            assertThatThrownBy(length::await).isInstanceOf(TaskCancelledException.class);

            assertThat(length.retry().await()).isEqualTo(4);
        }
    }

    @ParameterizedTest
    @MethodSource("all")
    void aScheduleIsReplacedUnderItsNameAndItsRunsAreGraphs(Session session) throws InterruptedException {
        String name = this.name + " report";
        Results.await(session.schedule(name, Schedule.every("@yearly"), Task.literal(0))
                .cancel("not yet"));
        session.schedule(name, Schedule.every("@yearly"), Task.literal(1));

        GraphHandle<Void> schedule = session.schedule(
                name, Schedule.every("* * * * * *"), due -> Task.combine(TimersAndSignalsTest::note, name, due));

        GraphId run = Schedule.runOf(name, runs(name).take());
        // The second begins when the first is in the catalogue.
        runs(name).take();
        assertThat(Results.await(schedule.status()).message().orElseThrow()).contains("its next run is due at");
        Results.await(schedule.cancel("enough"));
        assertThat(session.attach(run, Boolean.class).await()).isTrue();
        assertThat(Results.await(session.graphs(GraphFilter.ALL.withPrefix(schedule.id() + "."))))
                .map(GraphStatus::id)
                .contains(run);
    }

    @ParameterizedTest
    @MethodSource("all")
    void aScheduleDoesNotTakeTheNameOfOtherWork(Session session) {
        session.compute(name, Task.literal(1));

        assertThatThrownBy(() -> session.schedule(name, Schedule.every("@daily"), Task.literal(2)))
                .hasMessageContaining("the name is already used");
    }

    @ParameterizedTest
    @MethodSource("all")
    void whatOnlyACancelledFutureNeededTakesNoSignal(Session session) {
        try (OpenGraph graph = session.open()) {
            graph.submit(Task.awaiting("word", String.class).map(String::length))
                    .cancel();
            TaskFuture<String> word = graph.submit(Task.awaiting("word", String.class));

            session.signal(graph.id(), "word", "x");

            assertThat(word.await()).isEqualTo("x");
            assertThat(Results.await(graph.seal()).state()).isEqualTo(GraphStatus.State.COMPLETED);
        }
    }

    @ParameterizedTest
    @MethodSource("all")
    void waitsWithOptionsStayApartAndAreSignalledWhileTheirGraphIsOnItsWay(Session session) {
        Supplier<Task<String>> word = () -> Task.awaiting("word", String.class).withOptions(TaskOptions.DEFAULT);
        try (OpenGraph graph = session.open()) {
            TaskFuture<List<String>> words =
                    graph.submit(Task.gather(List.of(word.get(), word.get(), Task.literal("z".repeat(500_000)))));

            session.signal(graph.id(), "word", "x");
            session.signal(graph.id(), "word", "y");

            assertThat(words.await()).startsWith("x", "y");
        }
    }
}
