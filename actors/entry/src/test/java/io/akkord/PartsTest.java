package io.akkord;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.GraphHandle;
import io.akkord.api.GraphRejectedException;
import io.akkord.api.OpenGraph;
import io.akkord.api.Parts;
import io.akkord.api.Results;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.api.TaskFailedException;
import io.akkord.api.TaskFuture;
import io.akkord.api.TaskStatus;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Inputs that name parts, of results that are small enough for messages and of larger ones. */
class PartsTest extends InEverySession {

    private static final int[] LENGTHS = {1, 5000};

    /** An exchange of this width is one task. */
    private static final int WIDE = 17;

    private static final Set<String> FAILED_BEFORE = ConcurrentHashMap.newKeySet();

    /** Cannot be decoded if it is broken. */
    record Brittle(boolean[] broken) {
        Brittle {
            if (broken[0]) {
                throw new IllegalStateException("decoded");
            }
        }
    }

    static Parts<String> letters(int length) {
        return Parts.of(List.of("a".repeat(length), "b".repeat(length), "c".repeat(length)));
    }

    static Task<Parts<String>> later(int length) {
        return Task.call(PartsTest::letters, length);
    }

    static Task<String> ends(Parts<String> parts) {
        Task<Parts<String>> given = Task.literal(parts);
        return Task.combine(String::concat, Task.part(given, 2), Task.part(given, 0));
    }

    static String called(int length) {
        return Session.current().compute(Task.part(later(length), 1));
    }

    static Parts<Parts<String>> nested(int length) {
        return Parts.of(List.of(letters(0), letters(length)));
    }

    static Parts<Brittle> secondBroken() {
        Brittle second = new Brittle(new boolean[1]);
        second.broken()[0] = true;
        return Parts.of(List.of(new Brittle(new boolean[1]), second));
    }

    static Parts<int[]> zero() {
        return Parts.of(List.of(new int[1]));
    }

    static int add(int[] part, int more) {
        part[0] += more;
        return part[0];
    }

    @ParameterizedTest
    @MethodSource("all")
    void aPartMayStandWhereverATaskMay(Session session) {
        for (int length : LENGTHS) {
            Task<Parts<String>> whole = later(length);
            List<Task<String>> seconds = List.of(
                    Task.part(whole, 1),
                    Task.part(whole, 1).withKey("second"),
                    Task.part(whole, 1).checkpointed().map(String::strip),
                    Task.part(whole, 1).map(String::strip).map(String::trim),
                    Task.part(whole.impure(), 1).map(String::strip),
                    Task.part(whole, 1).flatMap(text -> Task.literal(text)),
                    Task.part(Task.literal(letters(length)), 1).map(String::strip),
                    Task.part(Task.literal(length).flatMap(PartsTest::later), 1).map(String::strip),
                    Task.literal(length).flatMap(each -> Task.part(later(each), 1)),
                    Task.part(Task.part(Task.call(PartsTest::nested, length), 1), 1)
                            .map(String::strip),
                    Task.call(PartsTest::called, length));
            assertThat(session.compute(seconds)).containsOnly("b".repeat(length));
            assertThat(session.compute(whole.flatMap(PartsTest::ends)))
                    .isEqualTo("c".repeat(length) + "a".repeat(length));
            assertThat(session.compute(whole)).isEqualTo(letters(length));
        }
    }

    @ParameterizedTest
    @MethodSource("all")
    void partsAreNoTasksAndOnlyReadersOfTheSamePartAreMerged(Session session) {
        List<Task<String>> readers = Stream.of(0, 2, 0)
                .map(index -> Task.part(later(1).mergeable(), index)
                        .map(String::strip)
                        .mergeable())
                .toList();
        GraphHandle<List<String>> graph = session.submit(Task.gather(readers));
        assertThat(graph.await()).containsExactly("a", "c", "a");
        assertThat(Results.await(graph.tasks())).hasSize(4);
    }

    @ParameterizedTest
    @MethodSource("all")
    void laterFuturesReadPartsOfWhatIsStored(Session session) {
        try (OpenGraph graph = session.open()) {
            for (int length : LENGTHS) {
                TaskFuture<Parts<String>> whole = graph.submit(later(length));
                whole.await();
                assertThat(graph.submit(Task.part(whole.task(), 2)).await()).isEqualTo("c".repeat(length));
                assertThatThrownBy(graph.submit(Task.part(whole.task(), 3))::await)
                        .hasMessageContaining("no part 3");
            }
        }
    }

    @ParameterizedTest
    @MethodSource("all")
    void whoReadsAPartThatIsNotThereFails(Session session) {
        for (int length : LENGTHS) {
            assertThatThrownBy(() -> session.compute(
                            Task.part(later(length), 1_000_000_000).map(String::strip)))
                    .isInstanceOf(TaskFailedException.class)
                    .hasMessageContainingAll("String.strip", "no part 1000000000 in a result of 3 parts");
        }
    }

    @ParameterizedTest
    @MethodSource("all")
    void otherPartsAreNotDecoded(Session session) {
        Task<Parts<Brittle>> whole = Task.call(PartsTest::secondBroken);
        assertThat(session.compute(Task.part(whole, 0).map(Brittle::broken))).containsExactly(false);
        assertThatThrownBy(() -> session.compute(Task.part(whole, 1))).hasStackTraceContaining("decoded");
    }

    @ParameterizedTest
    @MethodSource("all")
    void whatOneReaderDoesToAPartNoOtherSees(Session session) {
        Task<int[]> part = Task.part(Task.call(PartsTest::zero), 0);
        assertThat(session.compute(Task.combine(PartsTest::add, part, Task.combine(PartsTest::add, part, 1))))
                .isEqualTo(1);
    }

    @ParameterizedTest
    @MethodSource("all")
    void aNameIsRefusedToAReaderOfAnotherPart(Session session) {
        assertThat(session.compute("a-part", Task.part(later(1), 0))).isEqualTo("a");
        assertThatThrownBy(() -> session.compute("a-part", Task.part(later(1), 1)))
                .isInstanceOf(GraphRejectedException.class)
                .hasMessageContaining("reads other parts");
    }

    @ParameterizedTest
    @MethodSource("all")
    void anExchangeThatWouldLeavePartsUnreadFails(Session session) {
        for (int length : LENGTHS) {
            assertThat(session.compute(Parts.exchange(List.of(later(length)), 3)))
                    .hasSize(3);
            assertThatThrownBy(() -> session.compute(Parts.exchange(List.of(later(length)), 2)))
                    .hasMessageContaining("an exchange of 2 parts reads a result of 3");
        }
    }

    static String cell(int producer, int part) {
        return (producer + ":" + part + " ").repeat(producer % 2 == 0 ? 1 : 30);
    }

    static Parts<String> cells(int producer) {
        return Parts.of(IntStream.rangeClosed(0, WIDE)
                .mapToObj(part -> cell(producer, part))
                .toList());
    }

    static List<String> column(int part) {
        return IntStream.range(0, WIDE)
                .mapToObj(producer -> cell(producer, part))
                .toList();
    }

    private static List<Task<Parts<String>>> producers() {
        return IntStream.range(0, WIDE)
                .mapToObj(each -> Task.call(PartsTest::cells, each))
                .toList();
    }

    static Task<List<String>> wideReader(int part) {
        return Parts.exchange(producers(), WIDE + 1).get(part);
    }

    static List<String> calledReader(int part) {
        return Session.current().compute(wideReader(part));
    }

    static <T> T failsFirst(T value, String name) {
        if (FAILED_BEFORE.add(name)) {
            throw new IllegalStateException("the first time");
        }
        return value;
    }

    @ParameterizedTest
    @MethodSource("all")
    void aWideExchangeIsOneTaskAndChecksTheCountOfParts(Session session) {
        GraphHandle<List<List<String>>> graph = session.submit(Task.gather(Parts.exchange(producers(), WIDE + 1)));

        assertThat(graph.await())
                .isEqualTo(IntStream.rangeClosed(0, WIDE)
                        .mapToObj(PartsTest::column)
                        .toList());
        assertThat(Results.await(graph.tasks()))
                .map(TaskStatus::key)
                .hasSize(2 * WIDE + 3)
                .contains("exchange#" + WIDE);
        assertThatThrownBy(() -> session.compute(Parts.exchange(producers(), WIDE)))
                .hasMessageContaining("an exchange of 17 parts reads a result of 18");
    }

    @ParameterizedTest
    @MethodSource("all")
    void anyTaskMayProduceForAWideExchangeAndItsReaderMayStandAnywhere(Session session) {
        List<Task<Parts<String>>> producers = new ArrayList<>(producers());
        producers.set(0, Task.literal(cells(0)));
        producers.set(1, Task.literal(cells(1)));
        producers.set(3, producers.get(3).impure());
        producers.set(5, Task.literal(5).flatMap(each -> Task.call(PartsTest::cells, each)));
        producers.set(7, Task.part(Task.literal(Parts.of(List.of(cells(7)))), 0));
        Task<List<String>> reader = Parts.ranges(producers, 1, WIDE).get(1);

        assertThat(session.compute(List.of(
                        reader,
                        reader.withKey("key"),
                        reader.effect(),
                        wideReader(2).map(list -> list),
                        Task.first(reader),
                        Task.literal(2).flatMap(PartsTest::wideReader),
                        Task.call(PartsTest::calledReader, 2))))
                .containsOnly(column(2));
    }

    @ParameterizedTest
    @MethodSource("all")
    void listsOfExchangesAndOfOtherTasksAreConcatenatedInTheirOrder(Session session) {
        List<String> given = List.of("small", "large".repeat(1000));
        Task<List<String>> repeated = Parts.exchange(
                        Collections.nCopies(WIDE, producers().get(1)), WIDE + 1)
                .get(0);
        Task<List<String>> all = Parts.concat(List.of(
                wideReader(3), Task.gather(given.stream().map(Task::literal).toList()), repeated));
        List<String> expected = Stream.of(column(3), given, Collections.nCopies(WIDE, cell(1, 0)))
                .flatMap(List::stream)
                .toList();

        assertThat(session.compute(all)).isEqualTo(expected);
        assertThat(all.inputs()).hasSameSizeAs(expected);
        assertThatThrownBy(() -> Parts.concat(List.of(all.checkpointed())))
                .hasMessageContaining("without keys and options");
    }

    @ParameterizedTest
    @MethodSource("all")
    void laterFuturesReadAWideExchangeWhoseResultsWereReleased(Session session) {
        try (OpenGraph graph = session.open()) {
            for (int part = 0; part < 3; part++) {
                assertThat(graph.submit(wideReader(part)).await()).isEqualTo(column(part));
            }
        }
    }

    @ParameterizedTest
    @MethodSource("all")
    void aWideExchangeIsResumedAfterAProducerAndAReaderHaveFailed(Session session) {
        List<Task<Parts<String>>> producers = new ArrayList<>(producers());
        producers.set(1, Task.combine(PartsTest::failsFirst, producers.get(1), Task.literal(newName())));
        GraphHandle<List<String>> graph = session.submit(
                newName(),
                Task.combine(
                        PartsTest::failsFirst,
                        Parts.exchange(producers, WIDE + 1).get(0),
                        Task.literal(newName())));

        for (int failure = 0; failure < 2; failure++) {
            assertThatThrownBy(graph::await).hasMessageContaining("the first time");
            Statuses.awaitEnd(graph);
            Results.await(graph.retry("ada"));
        }
        assertThat(graph.await()).isEqualTo(column(0));
    }
}
