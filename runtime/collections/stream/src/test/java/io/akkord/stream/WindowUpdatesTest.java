package io.akkord.stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.bag.value.Pair;
import io.akkord.storage.internal.testkit.Warnings;
import io.akkord.stream.connect.BatchingSink;
import io.akkord.stream.file.JsonFiles;
import io.akkord.stream.value.SetAside;
import io.akkord.stream.value.Window;
import io.akkord.stream.value.WindowResult;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Windows that are emitted before and after they close. */
public class WindowUpdatesTest extends StreamFixture {
    private static final Windows MINUTES = Windows.tumbling(Duration.ofMinutes(1));
    private static final Windows KEPT = MINUTES.withAllowedLateness(Duration.ofMinutes(10));
    private static final StreamOptions NIGHTLY = TOLERANT.availableNow();

    private final Feed feed = Feed.fresh();
    private final Kept sink = Kept.fresh();

    public static String show(WindowResult<String, Long> result) {
        return result.timing() + " " + result.start().getEpochSecond() + " " + result.value();
    }

    private RecordStream<WindowResult<String, Long>> results(Windows windows) {
        return clicks(feed).keyBy(Click::user).reduceWithTiming(windows, Click::cents, Long::sum);
    }

    private RecordStream<String> sums(Windows windows) {
        return results(windows).map(WindowUpdatesTest::show);
    }

    private static Click at(long seconds, long cents) {
        return Click.at("a", 1_000 * seconds, cents);
    }

    @Test
    void aSplitThatWasIdleUpdatesItsWindows() {
        feed.add(0, at(1, 1), at(300, 2)).add(1, at(2, 10));
        StreamHandle stream = sums(KEPT).start("idle", sink, TOLERANT.withIdleness(Duration.ofSeconds(2)));
        pass(5);
        feed.add(1, at(30, 100), at(70, 1_000));
        pass(15);

        assertThat(sink.records()).containsExactly("ON_TIME 0 11", "LATE 0 111", "LATE 60 1000");
        assertThat(stream.status().late()).isZero();
    }

    @Test
    void theRecordsAfterAFastClockCountUntilTheLatenessIsOver() {
        feed.add(0, at(1, 1), at(659, 2), at(3, 10), at(660, 4), at(5, 100));

        StreamStatus end = sums(KEPT).start("fast", sink, TO_THE_END).await();

        assertThat(sink.records()).containsExactly("ON_TIME 0 1", "LATE 0 11", "ON_TIME 600 2", "ON_TIME 660 4");
        assertThat(end.late()).isEqualTo(1);
    }

    @Test
    void onlyChangedWindowsAreEmittedEarlyAndAtMostOncePerInterval() {
        Windows windows = Windows.sliding(Duration.ofMinutes(2), Duration.ofMinutes(1));
        feed.add(0, at(61, 1));
        sums(windows.withEarlyResults(Duration.ofSeconds(4))).start("early", sink, TOLERANT);
        pass(2);
        feed.add(0, at(62, 2));
        pass(1);
        assertThat(sink.records()).isEmpty();
        pass(10);
        assertThat(sink.records()).containsExactly("EARLY 0 3", "EARLY 60 3");

        feed.add(0, at(121, 10));
        pass(10);

        assertThat(sink.records()).endsWith("EARLY 60 3", "ON_TIME 0 3", "EARLY 60 13", "EARLY 120 10");
    }

    @Test
    void aWindowThatWasDiscardedBeforeTheLatenessWasAddedIsNotUpdated() {
        Kept letters = Kept.fresh();
        StreamOptions options = NIGHTLY.withDeadLetterSink(letters);
        feed.add(0, at(1, 1), at(61, 2));
        windowSums(clicks(feed), 60_000).start("added", sink, options).await();
        feed.add(0, at(121, 4), at(2, 10), at(62, 20));
        sums(KEPT).start("added", sink, options).await();
        feed.add(0, at(3, 100), at(63, 200));

        StreamStatus end =
                sums(KEPT).start("added", sink, options.withParallelism(3)).await();

        assertThat(sink.records()).containsExactly(1L, "ON_TIME 60 2", "LATE 60 22", "LATE 60 222");
        assertThat(end.late()).isEqualTo(2);
        assertThat(letters.records()).map(each -> ((SetAside) each).offset()).containsExactly(3L, 5L);
    }

    @Test
    void aRaisedLatenessKeepsWhatIsLeftAndRemovedOptionsKeepTheOpenWindows() {
        Windows brief = MINUTES.withAllowedLateness(Duration.ofMinutes(1));
        feed.add(0, at(1, 1), at(61, 2), at(121, 4));
        sums(brief).start("changed", sink, NIGHTLY).await();
        feed.add(0, at(300, 8), at(2, 10), at(62, 20));
        sums(KEPT.withEarlyResults(Duration.ofHours(1)))
                .start("changed", sink, NIGHTLY)
                .await();
        feed.add(0, at(301, 16), at(63, 200));

        StreamStatus end = windowSums(clicks(feed), 60_000)
                .start("changed", sink, TO_THE_END)
                .await();

        assertThat(sink.records()).containsExactly("ON_TIME 0 1", "ON_TIME 60 2", "ON_TIME 120 4", "LATE 60 22", 24L);
        assertThat(end.late()).isEqualTo(2);
    }

    @Test
    void aRewindGivesTheUpdatesAgainAndRecoversDiscardedWindows() {
        feed.add(0, at(1, 1), at(61, 2), at(121, 4), at(62, 20), at(2, 10));
        sums(MINUTES).start("again", Kept.fresh(), NIGHTLY).await();
        RecordStream<String> sums = sums(MINUTES.withAllowedLateness(Duration.ofSeconds(61)));
        sums.start("again", Kept.fresh(), NIGHTLY).await();
        assertThatThrownBy(() -> sums.rewind("again", Instant.ofEpochSecond(61), sink, NIGHTLY))
                .hasMessageContaining("from 1970-01-01T00:01:00Z on are still within their allowed lateness");

        sums.rewind("again", Instant.ofEpochSecond(60), sink, NIGHTLY).await();
        feed.add(0, at(63, 200));
        sums.start("again", sink, NIGHTLY).await();

        assertThat(sink.records()).containsExactly("ON_TIME 60 2", "LATE 60 22", "LATE 60 222");
    }

    @Test
    void aFollowingOperatorGetsTheResultsOfAWindowInTheirOrder() {
        Kept unsorted = Kept.fresh();
        KeyedStream<String, WindowResult<String, Long>> results =
                results(KEPT.withEarlyResults(Duration.ofSeconds(1))).keyBy(WindowResult::key);
        RecordStream<String> atOnce = results.inArrivalOrder().process((each, context) -> context.emit(show(each)));
        feed.add(0, at(1, 1));
        results.<Long, String>mapWithState(Duration.ofDays(1), (none, each) -> new Pair<>(1L, show(each)))
                .start("chain", sink, TOLERANT.withSink("unsorted", atOnce, unsorted));
        pass(3);
        assertThat(unsorted.records()).containsExactly("EARLY 0 1");

        feed.add(0, at(2, 2), at(61, 4), at(3, 10));
        pass(3);

        assertThat(sink.records()).containsExactly("EARLY 0 1", "ON_TIME 0 3", "LATE 0 13");
        assertThat(unsorted.records()).containsExactly("EARLY 0 1", "ON_TIME 0 3", "LATE 0 13", "EARLY 60 4");
    }

    @Test
    void anAggregationOfRepeatedResultsIsRefused() {
        Duration day = Duration.ofDays(1);
        for (Windows windows : List.of(KEPT, MINUTES.withEarlyResults(Duration.ofSeconds(1)))) {
            KeyedStream<String, String> shown =
                    sums(windows).union(sums(MINUTES)).keyBy(text -> text);
            KeyedStream<String, Pair<Click, String>> joined =
                    clicks(feed).keyBy(Click::user).join(shown, day).keyBy(pair -> "all");

            assertThat(List.<Runnable>of(
                            () -> shown.reduce(Windows.tumbling(day), text -> 1L, Long::sum),
                            () -> shown.reduceWithTiming(MINUTES, text -> 1L, Long::sum),
                            () -> shown.reduce(day, text -> 1L, Long::sum),
                            () -> joined.reduce(Windows.sessions(day), pair -> 1L, Long::sum)))
                    .allSatisfy(program -> assertThatThrownBy(program::run).hasMessageContaining("several times"));
        }
    }

    @Test
    void theDifferencesOfRepeatedResultsCanBeAggregated() {
        feed.add(0, at(1, 1), at(61, 2), at(3, 10));
        RecordStream<Long> hours = results(KEPT)
                .keyBy(WindowResult::start)
                .<Long, Long>mapWithState(
                        Duration.ofDays(1), (last, each) -> new Pair<>(each.value(), each.value() - last.orElse(0L)))
                .keyBy(difference -> "all")
                .<Long>reduce(Windows.tumbling(Duration.ofHours(1)), difference -> difference, Long::sum)
                .map(Window::value);

        assertThat(all(hours, TO_THE_END)).containsExactly(13L);
    }

    @Test
    void windowsWithoutOptionsKeepTheFieldsThatAReleaseHasStored() {
        assertThat(MINUTES.getClass().getDeclaredFields())
                .filteredOn(field -> !Modifier.isStatic(field.getModifiers()))
                .extracting(Field::getName)
                .containsExactlyInAnyOrder("sizeMillis", "slideMillis");
    }

    @Test
    void aQueryRunsAgainOverAllRecordsOfItsWindow() {
        feed.add(0, at(1, 1), at(61, 2), at(121, 4), at(62, 10));
        Windows windows = Windows.sliding(Duration.ofMinutes(2), Duration.ofMinutes(1));

        RecordStream<Long> sums = clicks(feed)
                .toTable(windows.withAllowedLateness(Duration.ofMinutes(1)), Click.class)
                .sql("SELECT sum(cents)::BIGINT FROM records", Long.class);

        assertThat(all(sums, TO_THE_END)).containsExactly(1L, 3L, 13L, 16L, 4L);
    }

    @Test
    void sessionsAndOlderClustersRefuseTheOptions() {
        Windows sessions = Windows.sessions(Duration.ofMinutes(1));
        assertThatThrownBy(() -> sessions.withAllowedLateness(Duration.ofMinutes(1)))
                .hasMessageContaining("session windows cannot have allowed lateness");
        assertThatThrownBy(() -> sessions.withEarlyResults(Duration.ofMinutes(1)))
                .hasMessageContaining("session windows cannot have early results");
        assertThatThrownBy(() -> sums(sessions))
                .hasMessageContaining("session windows cannot have results with a timing");
    }

    @Test
    void updatesWithoutATimingAreRefusedForASinkThatOnlyAppends() {
        JsonFiles files = JsonFiles.in(directory.resolve("out").toString());
        var sums = clicks(feed).keyBy(Click::user).reduce(KEPT, Click::cents, Long::sum);
        var joined = sums.keyBy(Window::key).joinLatest(clicks(feed).keyBy(Click::user), Duration.ofDays(1));

        assertThatThrownBy(() -> sums.start("s", files, TOLERANT))
                .hasMessageContaining("only appends")
                .hasMessageContaining("reduceWithTiming");
        assertThatThrownBy(() -> sums.start("s", new BatchingSink.Limited<>(files, 1), TOLERANT))
                .hasMessageContaining("only appends");
        assertThatThrownBy(() -> clicks(feed).start("s", Kept.fresh(), TO_THE_END.withSink("pairs", joined, files)))
                .hasMessageContaining("the sink pairs only appends");
    }

    @Test
    void updatesWithATimingOrBehindAFunctionWarnWhereTheyCouldBeCountedTwice() {
        feed.add(0, at(1, 1));
        JsonFiles files = JsonFiles.in(directory.resolve("out").toString());
        RecordStream<Long> passed = clicks(feed)
                .keyBy(Click::user)
                .reduce(KEPT, Click::cents, Long::sum)
                .keyBy(Window::key)
                .process((window, context) -> context.emit(window.value()));

        assertThat(Warnings.during(
                        () -> results(KEPT).start("timed", files, TO_THE_END).await()))
                .contains("only appends");
        assertThat(Warnings.during(
                        () -> passed.start("passed", files, TO_THE_END).await()))
                .contains("only appends");
        assertThat(Warnings.during(
                        () -> results(MINUTES).start("once", files, TO_THE_END).await()))
                .isEmpty();
        assertThat(Warnings.during(() -> passed.keyBy(sum -> "all").<Long>reduce(MINUTES, sum -> sum, Long::sum)))
                .contains("counts the same records several times");
    }
}
