package io.akkord;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.AkkordException;
import io.akkord.api.Disturbance;
import io.akkord.api.EffectToken;
import io.akkord.api.RetryPolicy;
import io.akkord.api.Session;
import io.akkord.api.SweepReport;
import io.akkord.api.Task;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(300)
class SweepTest {
    /** Its methods hold a monitor while they are at a point, as many fakes do. */
    public static final class Bank {
        final Set<String> charges = new LinkedHashSet<>();
        int balance;
        int attempts;

        public synchronized boolean charge() {
            return Sweep.request(
                    "the bank", () -> charges.add(EffectToken.current().text()));
        }

        public synchronized int chargeCarelessly() {
            return Sweep.request("the bank", () -> ++attempts);
        }

        public int add(int cents) {
            balance += cents;
            return balance;
        }
    }

    private static final Sweep.Program<Bank> NOTHING = (session, bank) -> {};
    private static final Sweep.Program<Bank> AT_MOST_ONE_CHARGE =
            (session, bank) -> assertThat(bank.charges.size() + bank.attempts).isLessThan(2);
    private static final Sweep<Bank> CAREFUL = Sweep.of(
            Bank::new,
            (session, bank) ->
                    session.compute("order", Task.call(bank::charge).effect().withRetry(RetryPolicy.tries(2))),
            AT_MOST_ONE_CHARGE);
    private static final Sweep<Bank> CARELESS = Sweep.of(
            Bank::new,
            (session, bank) -> session.compute(
                    "order", Task.call(bank::chargeCarelessly).effect().withRetry(RetryPolicy.tries(2))),
            AT_MOST_ONE_CHARGE);

    private static Set<Disturbance> culprits(SweepReport report) {
        return report.violations().stream()
                .map(SweepReport.Violation::disturbances)
                .filter(all -> all.size() == 1)
                .map(all -> all.get(0))
                .collect(Collectors.toSet());
    }

    private static <W> Sweep<W> with(Disturbance only, Sweep<W> sweep) {
        return sweep.without(EnumSet.complementOf(EnumSet.of(only)).toArray(Disturbance[]::new));
    }

    @Test
    void anIdempotentEffectSurvivesEverythingAndTheSeedDecidesTheTrace() {
        SweepReport report = CAREFUL.withMaxRuns(40).verify();

        assertThat(report.runs()).isEqualTo(40);
        assertThat(report.excused()).isBetween(1, 20);
        assertThat(CAREFUL.withMaxRuns(40).run()).isEqualTo(report);
        assertThat(CAREFUL.withMaxRuns(40).withSeed(2).verify().trace()).isNotEqualTo(report.trace());
    }

    @Test
    void anEffectThatIgnoresItsTokenIsReportedByNameWithALineThatRepeatsTheRun() {
        SweepReport report = CARELESS.run();
        SweepReport.Violation first = report.violations().get(0);

        assertThat(culprits(report))
                .contains(Disturbance.WORKER_CRASH, Disturbance.TOTAL_CRASH, Disturbance.LOST_ANSWER)
                .doesNotContain(Disturbance.COORDINATOR_CRASH, Disturbance.SECOND_RUN);
        assertThat(first.situation()).contains("Bank.chargeCarelessly");
        assertThatThrownBy(CARELESS.only(first.replay())::verify)
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("1 of 1 runs")
                .hasMessageContaining(first.toString());
    }

    @Test
    void aGraphWithoutANameRepeatsItsEffectInASecondRun() {
        Sweep<Bank> unnamed = Sweep.of(
                Bank::new,
                (session, bank) -> session.compute(Task.call(bank::charge).effect()),
                AT_MOST_ONE_CHARGE);

        assertThat(culprits(unnamed.run())).containsExactlyInAnyOrder(Disturbance.TOTAL_CRASH, Disturbance.SECOND_RUN);
    }

    @Test
    void aReaderSeesTheStateBetweenTwoEffects() {
        Sweep<Bank> transfer = Sweep.of(
                        Bank::new,
                        (session, bank) -> session.compute(
                                "transfer",
                                Task.call(bank::add, -5)
                                        .effect()
                                        .map(taken -> bank.add(5))
                                        .effect()),
                        NOTHING)
                .withReader((session, bank) -> assertThat(bank.balance).isZero());

        assertThat(culprits(with(Disturbance.READER, transfer).run())).containsExactly(Disturbance.READER);
    }

    @Test
    void aVersionThatRenamesItsGraphChargesTwice() {
        Sweep<Bank> renamed = CAREFUL.withDeploy((session, bank) ->
                session.compute("order-v2", Task.call(bank::charge).effect()));

        assertThat(culprits(with(Disturbance.DEPLOY, renamed).run())).containsExactly(Disturbance.DEPLOY);
    }

    /** Each replay charges once more than the attempt before it. */
    public static int chargeByAttempt(Bank bank) {
        int times = ++bank.attempts;
        for (int i = 0; i < times; i++) {
            Session.current().compute(Task.call(bank::charge).effect());
        }
        return times;
    }

    @Test
    void anEffectWithTwoTokensIsAViolationWhateverTheCheckSays() {
        Sweep<Bank> drifting = Sweep.of(
                Bank::new,
                (session, bank) -> session.compute(
                        "order", Task.call(() -> chargeByAttempt(bank)).impure()),
                NOTHING);

        assertThatThrownBy(with(Disturbance.TOTAL_CRASH, drifting)::verify)
                .hasMessageContaining("ran with 2 tokens instead of 1");
    }

    @Test
    void aProgramThatCannotEndIsReportedAfterOneRun() {
        SweepReport report = Sweep.of(
                        Bank::new,
                        (session, bank) -> session.compute("order", Task.awaiting("paid", Long.class)),
                        NOTHING)
                .run();

        assertThat(report.runs()).isOne();
        assertThat(report.violations().get(0).problem()).contains("never ends", "order", "paid");
    }

    @Test
    void aProgramThatSleepsForEverIsReportedToo() {
        Sweep<Bank> polling = Sweep.of(
                Bank::new,
                (session, bank) -> {
                    session.submit(
                            "order",
                            Task.call(bank::charge)
                                    .effect()
                                    .map(charged -> bank.add(1))
                                    .effect());
                    while (bank.balance == 0) {
                        session.advance(Duration.ofMillis(100));
                    }
                },
                NOTHING);

        SweepReport.Violation endless = with(Disturbance.CANCELLATION, polling)
                .withMaxRuns(4)
                .run()
                .violations()
                .get(0);
        assertThat(endless.problem()).contains("has not ended");
        assertThatThrownBy(polling.only(endless.replay())::verify).hasMessageContaining(endless.problem());
    }

    @Test
    void aReplayLineIsChecked() {
        assertThatThrownBy(() -> CAREFUL.only("seed 1, EARTHQUAKE at 3")).hasMessageContaining("does not name a run");
    }

    @Test
    void aProgramWithoutPointsAndAGraphThatStaysAreViolations() {
        assertThatThrownBy(Sweep.of(Bank::new, NOTHING, NOTHING)::verify).hasMessageContaining("has no points");
        assertThatThrownBy(Sweep.of(
                        Bank::new,
                        (session, bank) -> session.submit("order", Task.awaiting("paid", Long.class)),
                        NOTHING)::verify)
                .hasMessageContaining("a graph never ends");
    }

    @Test
    void anAssertionInATaskCountsAlthoughTheProgramMayFail() {
        Sweep<Bank> strict = Sweep.of(
                Bank::new,
                (session, bank) -> session.compute(
                        "order",
                        Task.call(() -> {
                                    assertThat(bank.attempts)
                                            .as("earlier attempts")
                                            .isZero();
                                    return bank.chargeCarelessly();
                                })
                                .effect()
                                .withRetry(RetryPolicy.tries(2))),
                NOTHING);

        assertThatThrownBy(with(Disturbance.LOST_ANSWER, strict)::verify)
                .hasMessageContainingAll("an assertion in", "earlier attempts");
    }

    @Test
    void aTaskThatCapturesAPartOfTheWorldChangesThatPartAndNoCopy() {
        Sweep<Bank> capturing = Sweep.of(
                Bank::new,
                (session, bank) -> {
                    Set<String> charges = bank.charges;
                    session.compute(
                            "order",
                            Task.call(() -> charges.add("charge " + charges.size()))
                                    .effect());
                },
                AT_MOST_ONE_CHARGE);

        assertThat(culprits(with(Disturbance.WORKER_CRASH, capturing).run())).containsExactly(Disturbance.WORKER_CRASH);
    }

    @Test
    void aTaskCannotCaptureACopyOfAPartThatTheWorldHasGainedLater() {
        Sweep<Map<String, List<String>>> late = Sweep.of(
                HashMap::new,
                (session, accounts) -> {
                    List<String> charges = accounts.computeIfAbsent("Ada", name -> new ArrayList<>());
                    session.compute(
                            "order", Task.call(() -> charges.add("charge")).effect());
                },
                (session, accounts) -> assertThat(accounts.get("Ada")).hasSizeLessThan(2));

        assertThatThrownBy(late::verify).hasMessageContaining("captures world[0] as a copy");
    }

    @Test
    void aCopyThatOnlyADisturbedRunCapturesIsNotExcused() {
        Sweep<Map<String, List<String>>> compensating = Sweep.of(
                HashMap::new,
                (session, accounts) -> {
                    try {
                        session.compute("order", Task.call(() -> 1).effect());
                    } catch (AkkordException cancelled) {
                        List<String> refunds = accounts.computeIfAbsent("Ada", name -> new ArrayList<>());
                        session.compute(
                                "refund", Task.call(() -> refunds.add("refund")).effect());
                    }
                },
                (session, accounts) -> {});

        assertThatThrownBy(with(Disturbance.CANCELLATION, compensating)::verify)
                .hasMessageContainingAll("cancel", "captures world[0] as a copy");
    }

    @Test
    void aCopyOfAnObjectThatJoinsTheWorldAfterItsCaptureIsAViolation() {
        Sweep<Map<String, List<String>>> joining = Sweep.of(
                HashMap::new,
                (session, accounts) -> {
                    List<String> charges = new ArrayList<>();
                    session.compute(
                            "order", Task.call(() -> charges.add("charge")).effect());
                    accounts.put("Ada", charges);
                },
                (session, accounts) -> assertThat(accounts.get("Ada")).hasSizeLessThan(2));

        assertThatThrownBy(joining::verify).hasMessageContaining("captures world[0] as a copy");
    }

    @Test
    void aTaskThatCapturesAKeyOfTheWorldChangesThatKeyAndNoCopy() {
        Sweep<Map<Bank, String>> keyed = Sweep.of(
                () -> Map.of(new Bank(), "Ada"),
                (session, owners) -> {
                    Bank bank = owners.keySet().iterator().next();
                    session.compute("order", Task.call(bank::chargeCarelessly).effect());
                },
                (session, owners) -> assertThat(owners.keySet()).allMatch(bank -> bank.attempts < 2));

        assertThat(culprits(with(Disturbance.WORKER_CRASH, keyed).run())).containsExactly(Disturbance.WORKER_CRASH);
    }

    @Test
    void parallelRunsGiveTheSameReport() {
        SweepReport alone = CARELESS.run();
        SweepReport parallel = CARELESS.withParallelism(4).run();

        assertThat(parallel.trace()).isEqualTo(alone.trace());
        assertThat(parallel.violations())
                .isNotEmpty()
                .hasToString(alone.violations().toString());
    }

    @Test
    void aParallelSweepThatStopsClosesAllItsWorlds() {
        AtomicInteger made = new AtomicInteger();
        AtomicInteger closed = new AtomicInteger();
        Sweep<AutoCloseable> failing = Sweep.of(
                () -> {
                    if (made.incrementAndGet() == 6) {
                        throw new IOException("no more worlds");
                    }
                    return closed::incrementAndGet;
                },
                (session, world) -> session.compute("order", Task.call(() -> 1).effect()),
                (session, world) -> {});

        assertThatThrownBy(failing.withParallelism(3)::run).hasMessageContaining("no more worlds");
        assertThat(closed).hasValue(made.get() - 1);
    }
}
