package io.akkord.stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.storage.internal.testkit.Warnings;
import io.akkord.stream.connect.BatchId;
import io.akkord.stream.connect.BatchingSink;
import io.akkord.stream.connect.Sink;
import io.akkord.stream.value.SetAside;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Sinks that are away, slow or set back, and programs that are deployed meanwhile. */
public class SinkOutagesTest extends StreamFixture {
    /** Passes all calls to a target. */
    public interface Forwarding extends Sink<Object> {
        Target target();

        @Override
        default void write(BatchId batch, List<?> records) throws Exception {
            target().write(batch, records);
        }

        @Override
        default OptionalLong lastBatch(String series) throws IOException {
            return target().lastBatch(series);
        }
    }

    public record Collecting(Target target, int maxRecords, Duration interval)
            implements BatchingSink<Object>, Forwarding {}

    /** Each copy of it has another text, because it inherits that from {@code Object}. */
    public static final class Plain implements Forwarding {
        private final Target target;

        Plain(Target target) {
            this.target = target;
        }

        @Override
        public Target target() {
            return target;
        }
    }

    private final Feed feed = Feed.fresh();
    private final Target approved = Target.fresh();
    private final Target review = Target.fresh();
    private int sent;

    private void send(int count) {
        IntStream.range(0, count).forEach(any -> feed.add(0, Click.at("a", sent, sent++)));
    }

    /** Gives each record a batch of its own. */
    private void sendEachSecond(int count) {
        for (int i = 0; i < count; i++) {
            send(1);
            pass(1);
        }
    }

    private List<Object> allSent() {
        return LongStream.range(0, sent).<Object>mapToObj(Long::valueOf).toList();
    }

    private RecordStream<Long> cents() {
        return clicks(feed).map(Click::cents);
    }

    private StreamHandle route(long limit, StreamOptions options) {
        RecordStream<Long> all = cents();
        return all.filter(cents -> cents < limit)
                .start("s", approved, options.withSink("review", all.filter(cents -> cents >= limit), review));
    }

    private StreamHandle copy(StreamOptions options) {
        RecordStream<Long> all = cents();
        return all.start("s", approved, options.withSink("review", all, review));
    }

    @Test
    void aDeployWhileOneSinkIsAwayLosesNoRecord() {
        send(100);
        review.content().isAway = true;
        route(50, TOLERANT);
        pass(30);
        assertThat(streams.attach("s").status().written()).isEqualTo(50);

        StreamHandle stream = route(80, TO_THE_END.withParallelism(3));
        review.content().isAway = false;

        assertThat(stream.await().written()).isEqualTo(100);
        assertThat(approved.records()).isEqualTo(allSent().subList(0, 50));
        assertThat(review.records()).isEqualTo(allSent().subList(50, 100));
    }

    @Test
    void aSinkThatIsAwayHoldsUpTheOthersOnlyAtTheLimitAndTheLagKeepsGrowing() {
        review.content().isAway = true;
        StreamHandle stream = copy(TOLERANT.withOutboxLimit(30, 1 << 20));
        sendEachSecond(20);
        assertThat(approved.records()).hasSize(20);

        sendEachSecond(60);
        pass(25);
        assertThat(approved.records()).hasSizeBetween(30, 41);
        assertThat(List.of(stream.status().read(), stream.status().lag())).containsExactly(0L, 80L);
        assertThat(stream.status().message().orElseThrow()).contains("the sink review", "the target is away");

        review.content().isAway = false;
        pass(40);
        assertThat(review.records()).isEqualTo(approved.records()).isEqualTo(allSent());
        assertThat(stream.status().lag()).isZero();
        assertThat(stream.status().message()).isEmpty();
    }

    @Test
    void aSlowSinkFallsBehindTheOthersAndCatchesUp() {
        review.content().delay = Duration.ofSeconds(3);
        copy(TOLERANT);
        sendEachSecond(60);
        assertThat(approved.records()).hasSizeGreaterThan(55);
        assertThat(review.records()).hasSizeLessThan(40);

        review.content().delay = Duration.ZERO;
        pass(40);
        assertThat(review.records()).isEqualTo(allSent());
    }

    @Test
    void aStreamEndsOnlyWhenItsLargeOutputIsDelivered() {
        send(20_000);
        approved.content().isAway = true;
        StreamHandle stream = clicks(feed.inBatchesOf(7_000)).map(Click::cents).start("s", approved, TO_THE_END);
        pass(25);
        stream.pause();
        cluster.advance(Duration.ofDays(1));
        feed.content().firstKept = sent;
        stream.resume();
        pass(1);
        assertThat(stream.status().state()).isEqualTo(StreamStatus.State.RUNNING);

        approved.content().isAway = false;
        assertThat(stream.await().state()).isEqualTo(StreamStatus.State.ENDED);
        assertThat(approved.records()).isEqualTo(allSent());
        assertThat(approved.content().batches)
                .as("a sink without limits gets each batch whole")
                .hasSize(3);
    }

    @Test
    void aSinkWhoseCallsTakeLongerThanTheBatchIntervalCatchesUpAfterAnOutage() {
        approved.content().delay = Duration.ofMillis(400);
        approved.content().isAway = true;
        cents().start("s", approved, TOLERANT);
        for (int tick = 0; tick < 250; tick++) {
            approved.content().isAway = tick < 15;
            send(1);
            cluster.advance(Duration.ofMillis(200));
        }

        assertThat(approved.records()).hasSizeGreaterThan(240);
    }

    @Test
    void aSinkThatKeepsUpAgainHasNoBacklogAtTheEndOfARoundUnderSteadyTraffic() {
        approved.content().delay = Duration.ofMillis(250);
        StreamHandle stream = cents().start("s", approved, TOLERANT);
        List<Long> lags = new ArrayList<>();
        for (int tick = 0; tick < 250; tick++) {
            approved.content().isAway = tick < 3;
            send(1);
            cluster.advance(Duration.ofMillis(200));
            lags.add(stream.status().lag());
        }

        assertThat(lags).contains(3L).endsWith(0L);
    }

    @Test
    void aSinkThatIsBackGetsItsBacklogWhileAnotherStaysAwayAndTheInputHasEnded() {
        send(40);
        approved.content().isAway = review.content().isAway = true;
        approved.content().delay = Duration.ofMillis(5);
        RecordStream<Long> all = clicks(feed.inBatchesOf(1)).map(Click::cents);
        all.start("s", approved, TO_THE_END.withSink("review", all, review));
        pass(40);

        approved.content().isAway = false;
        pass(35);

        assertThat(approved.records()).isEqualTo(allSent());
    }

    @Test
    void afterARestoreNoSinkGetsAFormerNumberAgainEvenIfItIsAwayOrCombinesBatches() {
        send(1);
        approved.content().batches.put(3L, List.of());
        approved.content().isAway = true;
        Target blind = review;
        RecordStream<Long> all = cents();
        StreamHandle stream = all.start(
                "s", new Collecting(approved, 100, Duration.ofSeconds(20)), TOLERANT.withSink("blind", all, blind));
        approved.content().isAway = false;
        sendEachSecond(25);
        assertThatThrownBy(stream::await).hasMessageContaining("already has batch 3");

        stream.resumeAcceptingDataLoss();
        sendEachSecond(1);
        pass(45);

        assertThat(approved.records()).isEqualTo(blind.records()).isEqualTo(allSent());
        assertThat(blind.content().batches.firstKey()).isGreaterThan(1_000_000);
    }

    @Test
    void aProgramWithoutTheSinkForWhichRecordsWaitIsRefusedUnlessItDropsThem() {
        send(3);
        review.content().isAway = true;
        copy(TOLERANT);
        pass(5);

        assertThatThrownBy(() -> cents().start("s", approved, TOLERANT))
                .hasMessageContainingAll("the sink review has not accepted 3 records", "droppingUnusedState");
        assertThat(cents().start("s", approved, TO_THE_END.droppingUnusedState())
                        .await()
                        .written())
                .isEqualTo(3);
    }

    @Test
    void aRewindThatWouldSkipUndeliveredRecordsIsRefused() {
        sendEachSecond(1);
        StreamHandle stream = cents().start("s", approved, TOLERANT);
        approved.content().isAway = true;
        sendEachSecond(5);

        assertThatThrownBy(() -> stream.rewind(Instant.ofEpochMilli(3)))
                .hasMessageContainingAll("have not accepted all earlier results", "1970-01-01T00:00:00.001Z");
    }

    @Test
    void aSourceThatIsAwayForHoursIsReadWhenItReturns() {
        feed.content().isAway = true;
        StreamHandle stream = cents().start("s", approved, TOLERANT);
        cluster.advance(Duration.ofMinutes(200));
        assertThat(stream.status().message().orElseThrow()).contains("the feed is away");

        send(1);
        feed.content().isAway = false;
        pass(20);

        assertThat(approved.records()).isEqualTo(allSent());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSinkThatHasGoneBackFailsTheStreamUntilTheLossIsAccepted(boolean isPlainClass) {
        StreamHandle stream = cents().start("s", isPlainClass ? new Plain(approved) : approved, TOLERANT);
        sendEachSecond(2);
        approved.content().batches.pollLastEntry();
        sendEachSecond(1);
        assertThatThrownBy(stream::await)
                .hasMessageContainingAll("the main sink has lost records", "--accept-data-loss");

        stream.resume();
        assertThatThrownBy(stream::await).hasMessageContaining("has lost records");

        stream.resumeAcceptingDataLoss();
        assertThat(stream.awaitRound().losses()).isEqualTo(1);
        assertThat(approved.records()).containsExactly(0L, 2L);
    }

    @Test
    void thePiecesThatASinkMayHaveSeenKeepTheirBoundsWhenItsLimitChanges() {
        send(5);
        approved.content().losesAnswer = true;
        cents().start("s", new Collecting(approved, 2, Duration.ZERO), TOLERANT);
        approved.content().isAway = true;
        send(4);
        pass(5);

        approved.content().isAway = false;
        cents().start("s", new Collecting(approved, 3, Duration.ZERO), TO_THE_END)
                .await();

        assertThat(approved.records()).isEqualTo(allSent());
        assertThat(approved.content().batches.values()).extracting(List::size).containsExactly(2, 2, 1, 3, 1);
    }

    @Test
    void aSinkWithAnIntervalGetsManyBatchesAtOnceAndTheLastOnesWithoutNewInput() {
        StreamHandle stream = cents().start("s", new Collecting(approved, 1_000, Duration.ofSeconds(30)), TOLERANT);
        sendEachSecond(70);
        assertThat(stream.status().lag()).isZero();
        pass(50);

        assertThat(approved.records()).isEqualTo(allSent());
        assertThat(approved.content().batches).hasSizeBetween(2, 3);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void randomOutagesLostAnswersRejectionsAndDeploysDeliverEachRecordOnce(long seed) {
        Random random = new Random(seed);
        Target dead = Target.fresh();
        approved.content().rejects = review.content().rejects = cents -> (Long) cents % 7 == 0;
        StreamOptions options =
                TOLERANT.skippingPoison().withDeadLetterSink(dead).withOutboxLimit(8, 1 << 20);
        route(0, options);
        for (int step = 0; step < 40; step++) {
            Target.Content target =
                    List.of(approved, review, dead).get(random.nextInt(3)).content();
            switch (random.nextInt(6)) {
                case 0 -> target.isAway = !target.isAway;
                case 1 -> target.losesAnswer = true;
                case 2 -> route(sent + random.nextInt(10), options.withParallelism(1 + random.nextInt(3)));
                case 3 -> streams.attach("s").resume();
                default -> send(random.nextInt(8));
            }
            cluster.advance(Duration.ofMillis(random.nextInt(2_000)));
        }
        Stream.of(approved, review, dead).forEach(target -> target.content().isAway = false);
        StreamStatus status = route(0, options.untilEnd()).await();

        List<Object> letters = dead.records().stream()
                .<Object>map(letter -> ((SetAside) letter).offset())
                .toList();
        assertThat(Stream.of(approved.records(), review.records(), letters).flatMap(List::stream))
                .containsExactlyInAnyOrderElementsOf(allSent());
        assertThat(List.of(status.written(), status.poison()))
                .containsExactly((long) sent - letters.size(), (long) letters.size());
    }

    @Test
    void deletingAStreamWarnsOfTheRecordsThatASinkHasNotAccepted() {
        StreamHandle stream = clicks(feed).start("deleted", approved, TOLERANT);
        sendEachSecond(1);
        approved.content().isAway = true;
        sendEachSecond(2);
        pass(60);

        assertThat(Warnings.during(stream::delete))
                .contains("is deleted with 2 records that the main sink has not accepted");
    }
}
