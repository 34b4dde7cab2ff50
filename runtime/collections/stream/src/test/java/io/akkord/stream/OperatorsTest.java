package io.akkord.stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.Task;
import io.akkord.bag.value.Pair;
import io.akkord.stream.process.ListState;
import io.akkord.stream.process.MapState;
import io.akkord.stream.process.SideOutput;
import io.akkord.stream.process.ValueState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Process functions, joins, further sinks and lookup tables. */
public class OperatorsTest extends StreamFixture {
    private static final SideOutput<Long> REPEATED = new SideOutput<>("repeated");
    private static final Duration TEN = Duration.ofMillis(10);

    private final Kept sink = Kept.fresh();

    private KeyedStream<String, Click> byUser(Click... clicks) {
        return clicks(Feed.of(clicks).inBatchesOf(2)).keyBy(Click::user);
    }

    @Test
    void aTimerFiresAfterTheRecordsOfItsTimeUnlessItIsDeleted() {
        byUser(Click.at("a", 0, 1), Click.at("b", 0, 1), Click.at("a", 10, 0), Click.at("b", 11, 0))
                .<String>process(
                        (click, context) -> {
                            ValueState<Instant> due = context.valueState("due");
                            due.get().ifPresent(context::deleteTimer);
                            due.set(click.time().plus(TEN));
                            context.setTimer(click.time().plus(TEN));
                        },
                        (time, context) -> context.emit(context.key() + "@" + time.toEpochMilli()))
                .start("s", sink, TOLERANT);

        assertThat(sink.records()).containsExactly("b@10");
    }

    @Test
    void aTimerThatSetsItselfAgainDoesNotKeepAStreamFromEnding() {
        RecordStream<Long> beats = byUser(Click.at("a", 0, 1), Click.at("a", 20, 1))
                .process((click, context) -> context.setTimer(click.time()), (time, context) -> {
                    context.emit(time.toEpochMilli());
                    context.setTimer(time.plus(TEN));
                });

        assertThat(all(beats, TO_THE_END)).containsExactly(0L, 10L, 20L, 30L);
    }

    @Test
    void aSideOutputGoesToItsOwnSinkAndTheSourceIsReadOnce() {
        Feed feed = Feed.of(
                        Click.at("a", 0, 7),
                        Click.at("b", 1, 7),
                        Click.at("a", 2, 7),
                        Click.at("a", 3, 8),
                        Click.at("a", 4, 9))
                .inBatchesOf(2);
        RecordStream<Map<Long, String>> distinct = clicks(feed)
                .keyBy(Click::user)
                .process((click, context) -> {
                    MapState<Long, String> seen = context.mapState("seen");
                    if (seen.contains(click.cents())) {
                        context.emit(REPEATED, click.cents());
                        seen.remove(click.cents());
                    } else {
                        seen.put(click.cents(), context.key());
                        context.emit(seen.toMap());
                    }
                });

        assertThat(all(distinct, TO_THE_END.withSink("repeated", distinct.sideOutput(REPEATED), sink)))
                .containsExactly(Map.of(7L, "a"), Map.of(7L, "b"), Map.of(8L, "a"), Map.of(8L, "a", 9L, "a"));
        assertThat(sink.records()).containsExactly(7L);
        assertThat(feed.content().recordsRead).isEqualTo(5);
    }

    @Test
    void aFunctionThatThrowsLeavesNoTraceInStateOrOutput() {
        Click[] clicks = {
            Click.at("a", 0, 1), Click.at("a", 1, 2), Click.at("a", 2, 3), Click.at("a", 3, 777), Click.at("a", 4, 4)
        };
        RecordStream<List<Long>> processed = byUser(clicks).process((click, context) -> {
            ListState<Long> seen = context.listState("seen");
            if (click.cents() == 777) {
                seen.clear();
            }
            seen.add(click.cents());
            context.emit(seen.get());
            PoisonTest.picky(click);
        });
        RecordStream<List<Long>> mapped = byUser(clicks).<List<Long>, List<Long>>mapWithState(TEN, (state, click) -> {
            Pair<List<Long>, List<Long>> next = WindowsTest.append(state, click);
            PoisonTest.picky(click);
            return next;
        });

        for (RecordStream<List<Long>> lists : List.of(processed, mapped)) {
            assertThat(all(lists, TO_THE_END.skippingPoison()))
                    .hasSize(4)
                    .last()
                    .isEqualTo(List.of(1L, 2L, 3L, 4L));
        }
    }

    @Test
    void aBufferThatAFunctionReusesIsNotSharedBetweenKeys() {
        long[] buffer = new long[1];
        RecordStream<Long> sums = clicks(
                        Feed.of(Click.at("a", 0, 1), Click.at("a", 1, 2), Click.at("b", 2, 40), Click.at("a", 3, 4)))
                .keyBy(Click::user)
                .<long[], Long>mapWithState(TEN, (state, click) -> {
                    buffer[0] = state.map(sum -> sum[0]).orElse(0L) + click.cents();
                    return new Pair<>(buffer, buffer[0]);
                });

        assertThat(all(sums, TO_THE_END.withParallelism(1))).containsExactly(1L, 3L, 40L, 7L);
    }

    public static String cents(Optional<Click> left, Optional<Click> right) {
        return left.map(Click::cents).orElse(0L) + "+" + right.map(Click::cents).orElse(0L);
    }

    @Test
    void outerJoinsGiveEachRecordWithoutAPartnerOnce() {
        KeyedStream<String, Click> left = byUser(Click.at("a", 0, 1), Click.at("b", 0, 2), Click.at("a", 30, 3));
        KeyedStream<String, Click> right = byUser(Click.at("a", 5, 4), Click.at("a", 10, 5), Click.at("b", 11, 6));

        assertThat(all(
                        left.leftJoin(right, TEN).map(pair -> cents(Optional.of(pair.first()), pair.second())),
                        TO_THE_END))
                .containsExactly("1+4", "1+5", "2+0", "3+0");
        assertThat(all(left.outerJoin(right, TEN).map(pair -> cents(pair.first(), pair.second())), TO_THE_END))
                .containsExactly("1+4", "1+5", "2+0", "0+6", "3+0");
    }

    @Test
    void aRecordIsJoinedWithTheValueThatItsKeyHadAtItsTime() {
        KeyedStream<String, Click> orders = byUser(
                Click.at("a", 0, 1),
                Click.at("a", 5, 2),
                Click.at("a", 7, 3),
                Click.at("a", 9, 4),
                Click.at("a", 50, 5));
        KeyedStream<String, Click> prices = byUser(Click.at("a", 5, 60), Click.at("a", 8, 70), Click.at("a", 4, 50));

        assertThat(all(
                        orders.joinLatest(prices, TEN).map(pair -> cents(Optional.of(pair.first()), pair.second())),
                        TO_THE_END))
                .containsExactly("1+0", "2+60", "3+60", "4+70", "5+0");
    }

    @Test
    void aRecordIsLateInsteadOfBeingJoinedWithAValueFromItsFuture() {
        KeyedStream<String, Click> orders = byUser(Click.at("a", 9, 1), Click.at("a", 2, 2), Click.at("a", 6, 3));
        KeyedStream<String, Click> prices = byUser(Click.at("a", 1, 60), Click.at("a", 5, 70));
        Kept aside = Kept.fresh();

        assertThat(all(
                        orders.joinLatest(prices, TEN).map(pair -> cents(Optional.of(pair.first()), pair.second())),
                        TO_THE_END.withDeadLetterSink(aside)))
                .containsExactly("1+70", "3+70");
        assertThat(aside.records()).singleElement().asString().contains("LATE", "cents=2");
    }

    public static Map<String, Integer> broken() {
        throw new IllegalStateException("no prices today");
    }

    @Test
    void aLookupTableIsReplacedWholeAndAStreamWaitsWhileThereIsNone() {
        Feed feed = Feed.fresh().addText(0, "tea");
        streams.replaceLookupTable("prices", Task.literal(Map.of("tea", 1)));
        StreamHandle stream = streams.text(feed)
                .<Integer>lookUp("prices", item -> item)
                .map(pair -> pair.second().orElse(0))
                .start("s", sink, TOLERANT);
        pass(60);
        streams.replaceLookupTable("prices", Task.literal(Map.of("tea", 2)));
        assertThatThrownBy(() -> streams.replaceLookupTable("prices", Task.call(OperatorsTest::broken)))
                .hasMessageContaining("no prices today");
        feed.addText(0, "tea");
        pass(2);
        session.unpublish("prices");
        pass(11);
        feed.addText(0, "tea");
        pass(11);
        assertThat(stream.status().message().orElseThrow()).contains("lookup table prices");

        session.publish("prices", Task.literal(Map.of("tea", 3)));
        pass(2);
        assertThat(sink.records()).containsExactly(1, 2, 3);
    }

    @Test
    void whatATimerEmitsAtTheLargestTimeReachesAWindow() {
        RecordStream<Long> flushed = clicks(Feed.of(Click.at("a", 0, 1)))
                .keyBy(Click::user)
                .process((click, context) -> context.setTimer(Instant.MAX), (time, context) -> context.emit(1L));

        assertThat(all(
                        flushed.keyBy(one -> "all").reduce(Windows.tumbling(Duration.ofDays(1)), one -> one, Long::sum),
                        TOLERANT))
                .hasSize(1);
    }

    @Test
    void aRecordWhosePartnerWasAlreadyReportedAloneIsAResultOfAnOuterJoin() {
        var left = clicks(Feed.of(Click.at("a", 0, 1))).keyBy(Click::user);
        var right = clicks(Feed.of(Click.at("z", 15, 2), Click.at("a", 8, 4))).keyBy(Click::user);

        assertThat(all(
                        left.outerJoin(right, Duration.ofMillis(10))
                                .map(pair -> pair.first()
                                        .or(pair::second)
                                        .orElseThrow()
                                        .cents()),
                        TOLERANT))
                .containsExactly(1L, 4L, 2L);
    }
}
