package io.akkord.core.coordination;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.Limit;
import io.akkord.core.coordination.Answer.Outcome;
import io.akkord.core.coordination.ArbiterClient.Ticket;
import io.akkord.core.coordination.Ask.Kind;
import io.akkord.core.coordination.Request.Phase;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ArbiterTest {

    private static final Limit X = new Limit("x", 1, Duration.ZERO);
    private static final Limit Y = new Limit("y", 1, Duration.ZERO);
    private static final Limit HOURLY = new Limit("x", 1, Duration.ofHours(1));
    private static final Ask PUT = Ask.of(Kind.PUT, "q").with(new byte[] {1});

    private final Court court = new Court();
    private final ArbiterClient one = new ArbiterClient("one");
    private final ArbiterClient other = new ArbiterClient("other");

    private Ticket permit(Limit... limits) {
        return court.ask(one, Ask.permit(List.of(limits)));
    }

    private boolean holds(Ticket ticket) {
        court.hear(one);
        return one.holds(ticket, court.now);
    }

    @Test
    void aHolderThatWasSilentLosesItsLockAndItsWritesAreRefused() {
        Ticket lock = court.ask(one, Ask.lock("l"));
        long token = lock.answer().number();
        court.pass(Court.LEASE.plusSeconds(1));

        assertThat(court.ask(other, Ask.lock("l")).answer().number()).isGreaterThan(token);
        assertThat(court.ask(one, Ask.of(Kind.WRITE, "v").with(new byte[] {1}).under(token))
                        .answer()
                        .outcome())
                .isEqualTo(Outcome.FENCED);
        assertThat(court.ask(other, Ask.of(Kind.READ, "v")).answer().value()).isEmpty();
        assertThat(holds(lock)).isFalse();
    }

    private Ticket permit(ArbiterClient asker, int priority, long submittedMillis) {
        return court.ask(asker, Ask.permit(List.of(X), new Precedence(priority, submittedMillis)));
    }

    @Test
    void placesGoByPriorityAndThenByAgeWhoeverAskedFirst() {
        Ticket holder = permit(X);
        Ticket young = permit(one, 0, 30);
        Ticket old = permit(other, 0, 20);
        Ticket urgent = permit(one, 9, 40);

        one.drop(holder);
        assertThat(holds(urgent)).isTrue();
        one.drop(urgent);
        assertThat(holds(young)).isFalse();
        court.hear(other);
        assertThat(other.holds(old, court.now)).isTrue();
    }

    @Test
    void afterARestartNoPlaceIsGrantedUntilTheLineHasFormedAgain() {
        court.hear(one);
        court.pass(Duration.ofSeconds(1));
        court.restart();

        Ticket young = permit(one, 0, 30);
        court.pass(Duration.ofSeconds(2));
        Ticket old = permit(one, 0, 20);
        court.pass(Duration.ofSeconds(2));
        assertThat(List.of(holds(young), holds(old))).containsOnly(false);
        assertThat(court.arbiter.nextDecision()).contains(Duration.ofMillis(500));

        court.pass(Duration.ofSeconds(1));
        assertThat(List.of(holds(young), holds(old))).containsExactly(false, true);
    }

    @Test
    void aLockOutlastsAnyTimeWithoutAnArbiter() {
        Ticket lock = court.ask(one, Ask.lock("l"));
        court.now += Duration.ofDays(1).toNanos();
        court.restart();

        assertThat(court.ask(other, Ask.lock("l")).answer()).isNull();
        assertThat(holds(lock)).isTrue();
    }

    @Test
    void tokensGrowBehindAJournalThatWasLost() {
        long token = court.ask(one, Ask.lock("l")).answer().number();
        court.pass(Duration.ofSeconds(1));
        court.journal.clear();
        court.restart();

        assertThat(court.ask(other, Ask.lock("l")).answer().number()).isGreaterThan(token);
    }

    @Test
    void aChangeWhoseAnswerWasLostWithTheLeaseIsNotMadeAgain() {
        court.hear(one);
        Ticket put = one.ask(PUT);
        court.arbiter.received(one.request(court.now), court.now);
        court.decide();
        court.pass(Court.LEASE.plusSeconds(1));

        assertThat(court.ask(one, Ask.of(Kind.COUNT, "q")).answer().number()).isOne();
        assertThat(put.answer().outcome()).isEqualTo(Outcome.UNKNOWN);
    }

    @Test
    void aTakerThatIsSilentIsPassedOver() {
        court.ask(one, Ask.of(Kind.TAKE, "q"));
        court.pass(Duration.ofSeconds(3));
        court.ask(other, PUT);

        assertThat(court.ask(other, Ask.of(Kind.TAKE, "q")).answer().value()).containsExactly(1);
    }

    @Test
    void aBorrowedItemReturnsWhenItsLeaseEndsUnlessItWasAcknowledged() {
        court.ask(other, PUT);
        court.ask(other, PUT.with(new byte[] {2}));
        Ticket handled = court.ask(one, Ask.borrow("q"));
        one.advance(court.ask(one, Ask.borrow("q")), Phase.BEGUN);
        one.advance(handled, Phase.ENDED);
        court.hear(one);
        court.restart();
        assertThat(court.ask(other, Ask.of(Kind.COUNT, "q")).answer().number()).isZero();

        court.pass(Duration.ofHours(1));

        assertThat(court.ask(other, Ask.of(Kind.COUNT, "q")).answer().number()).isOne();
        assertThat(court.ask(other, Ask.borrow("q")).answer().value()).containsExactly(2);
    }

    @Test
    void aBodyThatOutlivedItsLeaseIsCountedAgainWhenItsWorkerIsBack() {
        one.advance(permit(X), Phase.BEGUN);
        court.pass(Court.LEASE.plusSeconds(1));

        assertThat(holds(permit(X))).isFalse();
    }

    @Test
    void whoNeedsTwoLimitsIsNotOvertakenAtEither() {
        Ticket holder = permit(X);
        Ticket both = permit(X, Y);
        assertThat(holds(permit(Y))).isFalse();

        one.drop(holder);
        assertThat(holds(both)).isTrue();
    }

    @Test
    void butByWhatTheHolderMayWaitFor() {
        Ticket holder = permit(X);
        permit(X, Y);
        one.advance(holder, Phase.AWAY);

        assertThat(holds(permit(Y))).isTrue();
    }

    @Test
    void aSmallerSizeWaitsForItsRoomAndThenBindsAll() {
        Limit wide = new Limit("x", 5, Duration.ZERO);
        Ticket first = permit(wide);
        Ticket narrow = permit(X);
        Ticket later = permit(wide);
        assertThat(holds(narrow)).isFalse();

        one.drop(first);
        assertThat(holds(narrow)).isTrue();
        assertThat(holds(later)).isFalse();
    }

    @Test
    void aRateCountsOnlyWhatBeganAndWhoWaitsForItHoldsNothing() {
        one.drop(permit(HOURLY));
        Ticket used = permit(HOURLY);
        assertThat(holds(used)).isTrue();
        one.advance(used, Phase.BEGUN);
        one.drop(used);
        Ticket next = permit(HOURLY, Y);
        court.restart();

        Ticket beside = permit(Y);
        assertThat(holds(beside)).isTrue();
        one.drop(beside);
        assertThat(holds(next)).isFalse();
        court.pass(court.arbiter.nextDecision().orElseThrow());
        assertThat(holds(next)).isTrue();
    }

    @Test
    void valuesAreRefusedWhenThereIsNoRoomUntilOneIsTaken() {
        Ask large = PUT.with(new byte[Ask.MOST_BYTES]);
        IntStream.range(0, 1024).forEach(i -> court.ask(one, large));
        court.restart();

        assertThat(court.ask(one, PUT).answer().outcome()).isEqualTo(Outcome.FULL);
        court.ask(one, Ask.of(Kind.TAKE, "q"));
        assertThat(court.ask(one, large).answer().done()).isTrue();
        assertThat(court.ask(one, Ask.of(Kind.PUT_BACK, "q").with(large.value()))
                        .answer()
                        .done())
                .isTrue();
    }

    @Test
    void bodiesThatWaitLeaveRoomForWhatTheyWaitForAndAllCountAgainUnderANewLease() {
        Limit outer = new Limit("outer", 1000, Duration.ZERO);
        List<Ticket> bodies = Stream.generate(() -> one.ask(Ask.permit(List.of(outer))))
                .limit(1000)
                .toList();
        court.hear(one);
        bodies.forEach(body -> one.advance(body, Phase.AWAY));
        Ticket tooMany = permit(outer);

        assertThat(holds(permit(X))).isTrue();
        court.pass(Court.LEASE.plusSeconds(1));
        assertThat(holds(tooMany)).isFalse();
        one.drop(bodies.get(0));
        assertThat(holds(tooMany)).isTrue();
    }

    @Test
    void asksThatWaitForFullLimitsKeepNoneFromAFreeOne() {
        IntStream.range(0, 2000).forEach(i -> one.ask(Ask.permit(List.of(new Limit("x" + i / 2, 1, Duration.ZERO)))));

        assertThat(holds(permit(Y))).isTrue();
    }

    @Test
    void theHolderOfALockReadsHoweverManyWaitForIt() {
        IntStream.range(0, 7000).forEach(i -> one.ask(Ask.lock("l")));

        assertThat(court.ask(one, Ask.of(Kind.READ, "v")).answer()).isNotNull();
        assertThat(one.request(court.now).entries()).hasSize(6000);
    }

    @Test
    void ofGrantsThatTheJournalHasLostALockIsGoneAndAPermitIsAskedAgain() {
        court.hear(one);
        int kept = court.journal.size();
        Ticket lock = court.ask(one, Ask.lock("l"));
        Ticket permit = permit(X);
        court.journal.subList(kept, court.journal.size()).clear();
        court.restart();
        Ticket successor = court.ask(other, Ask.permit(List.of(X)));

        assertThat(holds(permit)).isFalse();
        assertThat(holds(lock)).isFalse();
        other.drop(successor);
        court.hear(other);
        assertThat(holds(permit)).isTrue();
    }

    @Test
    void aRateThatWasUsedAfterASleepHoldsInTheNextLife() {
        court.slept = Duration.ofDays(1).toNanos();
        one.advance(permit(HOURLY), Phase.BEGUN);
        court.hear(one);
        court.restart();

        assertThat(holds(permit(HOURLY))).isFalse();
    }
}
