package io.akkord.stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.stream.process.ValueState;
import io.akkord.stream.value.SetAside;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/** Records that wait for the watermark, the order of arrival, and timers by the clock. */
class HeldRecordsTest extends StreamFixture {
    private static final Duration DAY = Duration.ofDays(1);

    private final Feed feed = Feed.fresh();
    private final Kept sink = Kept.fresh();

    @Test
    void aSourceThatFallsSilentReleasesItsRecordsInOrderWithTheTimersBetweenThem() {
        feed.add(0, Click.at("a", 3_000, 3), Click.at("a", 1_000, 1));
        StreamHandle stream = clicks(feed)
                .keyBy(Click::user)
                .<String>process(
                        (click, context) -> {
                            context.emit("record " + click.cents());
                            context.setTimer(click.time().plusSeconds(1));
                        },
                        (time, context) -> context.emit("timer " + time.getEpochSecond()))
                .start("s", sink, TOLERANT.withMaxOutOfOrderness(Duration.ofSeconds(5)));
        pass(15);
        assertThat(stream.status().held()).hasValue(2L);

        pass(30);
        assertThat(sink.records()).containsExactly("record 1", "timer 2", "record 3");
        assertThat(stream.status().held()).isEmpty();
    }

    private StreamHandle count(boolean onArrival, int parallelism) {
        KeyedStream<String, Click> users = clicks(feed).keyBy(Click::user);
        return (onArrival ? users.inArrivalOrder() : users)
                .<Long>reduce(DAY, click -> 1L, Long::sum)
                .filter(count -> count.first().equals("sound"))
                .map(count -> count.second())
                .start("s", sink, TOLERANT.withParallelism(parallelism));
    }

    private void sendForSeconds(int seconds) {
        for (int second = 0; second < seconds; second++) {
            feed.add(0, Click.at("sound", session.now().toEpochMilli(), 0)).add(1, Click.at("unset", second, 0));
            pass(1);
        }
    }

    @Test
    void theStatusNamesTheSplitThatHoldsRecordsBackAndTheOrderOfArrivalReleasesThem() {
        count(false, 2);
        sendForSeconds(5);
        StreamHandle ordered = count(false, 3);
        StreamStatus status = ordered.awaitRound();
        assertThat(sink.records()).isEmpty();
        assertThat(status.held()).hasValue(5L);
        assertThat(status.heldBy()).hasValue("1");
        assertThat(status.message().orElseThrow()).contains("the split 1, which holds back 5 records", "1970");

        StreamHandle stream = count(true, 3);
        sendForSeconds(2);
        assertThat(sink.records()).containsExactly(1L, 2L, 3L, 4L, 5L, 6L, 7L);
        assertThat(stream.awaitRound().heldBy()).isEmpty();
    }

    @Test
    void inTheOrderOfArrivalAFunctionAndItsSinkSeeEachSplitInOrderAlsoAlongSeveralEdges() {
        feed.add(0, Click.at("a", 9, 1), Click.at("a", 5, 2), Click.at("a", 7, 3), Click.at("a", 1, 4));
        RecordStream<Click> clicks = clicks(feed);
        RecordStream<Long> seen = clicks.filter(click -> click.cents() % 2 == 0)
                .union(clicks.filter(click -> click.cents() % 2 == 1))
                .keyBy(Click::user)
                .inArrivalOrder()
                .process((click, context) -> context.emit(click.cents()));

        assertThat(all(seen, TO_THE_END.withMaxOutOfOrderness(DAY))).containsExactly(1L, 2L, 3L, 4L);
        assertThatThrownBy(() -> clicks.keyBy(Click::user)
                        .inArrivalOrder()
                        .reduce(Windows.tumbling(DAY), Click::cents, Long::sum))
                .hasMessageContaining("windows and joins follow event time");
    }

    private RecordStream<String> silentUsers() {
        return clicks(feed)
                .keyBy(Click::user)
                .inArrivalOrder()
                .process(
                        (click, context) -> {
                            ValueState<Instant> deadline = context.valueState("deadline");
                            deadline.get().ifPresent(context::deleteProcessingTimeTimer);
                            deadline.set(context.processingTime().plusSeconds(click.cents()));
                            context.setProcessingTimeTimer(deadline.get().orElseThrow());
                        },
                        (time, context) -> context.emit(context.key() + " " + context.isProcessingTimeTimer()));
    }

    @Test
    void aClockTimerFiresOnTimeWithoutInputAndSurvivesRescalingAndAPause() {
        feed.add(0, Click.at("a", 0, 60), Click.at("b", 0, 60), Click.at("c", 0, 7_200), Click.at("d", 0, 1_000_000));
        silentUsers().start("s", sink, TOLERANT);
        pass(30);
        feed.add(0, Click.at("b", 1, 1_000));
        StreamHandle stream = silentUsers().start("s", sink, TOLERANT.withParallelism(5));
        pass(29);
        assertThat(sink.records()).isEmpty();
        pass(2);
        assertThat(sink.records()).containsExactly("a true");
        pass(968);
        assertThat(sink.records()).hasSize(1);
        pass(2);
        assertThat(sink.records()).endsWith("b true");

        stream.pause();
        cluster.advance(DAY);
        stream.resume();
        assertThat(sink.records()).endsWith("c true");
        silentUsers().start("s", sink, TO_THE_END).await();
        assertThat(sink.records()).hasSize(4).endsWith("d true");
    }

    @Test
    void theResultOfAClockTimerIsNotLateForAWindowDownstream() {
        feed.add(0, Click.at("a", 0, 5), Click.at("b", 10_500, 1_000));
        StreamHandle stream = silentUsers()
                .keyBy(text -> text)
                .<Long>reduce(Windows.tumbling(Duration.ofSeconds(1)), text -> 1L, Long::sum)
                .map(window -> window.key() + " " + window.start().getEpochSecond())
                .start("s", sink, TOLERANT);
        pass(10);
        feed.add(0, Click.at("b", 11_000, 1_000));

        assertThat(stream.awaitRound().late()).isZero();
        assertThat(sink.records()).containsExactly("a true 10");
    }

    @Test
    void aRecordThatIsLateBecauseItsSplitWasIdleSaysSo() {
        feed.add(0, Click.at("wired", 0, 1)).add(1, Click.at("battery", 0, 1));
        Kept dead = Kept.fresh();
        windowSums(clicks(feed), 1_000).start("s", sink, TOLERANT.withDeadLetterSink(dead));
        pass(40);
        feed.add(0, Click.at("wired", 40_000, 1));
        pass(5);
        feed.add(1, Click.at("battery", 10_000, 1)).add(0, Click.at("wired", 20_000, 1));
        pass(5);

        assertThat(dead.records())
                .map(SetAside.class::cast)
                .map(letter -> letter.split() + " " + letter.reason().contains("its split was idle"))
                .containsExactly("0 false", "1 true");
    }
}
