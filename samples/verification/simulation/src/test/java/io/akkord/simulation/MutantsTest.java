package io.akkord.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.simulation.check.Invariant;
import io.akkord.simulation.check.Violation;
import io.akkord.simulation.scenario.FaultSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Deliberate bugs are found; {@code akkord simulate mutants} looks for all of them. */
class MutantsTest {

    private record Kill(String mutant, long seed, Invariant invariant) {}

    private static final List<Kill> KILLS = List.of(
            new Kill("acts-before-commit", 1, Invariant.COMMITTED_BEFORE_TOLD),
            new Kill("reversed-completions", 2, Invariant.PREFIX_IS_CLOSED),
            new Kill("torn-tail", 1, Invariant.REPLAY_EQUALS_LIVE),
            new Kill("hasty-impure", 2, Invariant.IMPURE_IS_ONCE),
            new Kill("blind-to-code", 20, Invariant.CODE_IS_ACCEPTED),
            new Kill("old-epoch-at-worker", 676, Invariant.GRAPH_ENDS),
            new Kill("old-epoch-at-supervisor", 1611, Invariant.GRAPH_ENDS),
            new Kill("old-incarnation-at-peer", 626, Invariant.GRAPH_ENDS),
            new Kill("unordered-frames", 28, Invariant.EXPOSED_IS_LATEST),
            new Kill("crowded-suspect", 26, Invariant.GRAPH_ENDS),
            new Kill("unwritten-death", 9, Invariant.REPLAY_EQUALS_LIVE),
            new Kill("silent-parting", 273, Invariant.GRAPH_ENDS),
            new Kill("lost-call", 66, Invariant.GRAPH_ENDS),
            new Kill("lost-submission", 47, Invariant.SUBMITTED_BEFORE_END),
            new Kill("wrong-push", 2, Invariant.RESULT_IS_RIGHT),
            new Kill("hasty-acknowledgement", 3, Invariant.NO_SIGNAL_IS_LOST),
            new Kill("impatient-worker", 68, Invariant.NO_SIGNAL_IS_LOST),
            new Kill("ignored-key", 6, Invariant.SIGNAL_IS_ONCE),
            new Kill("untyped-signal", 8, Invariant.SIGNAL_IS_ONCE),
            new Kill("early-timer", 3, Invariant.TIME_IS_KEPT),
            new Kill("skipped-run", 6, Invariant.RUN_IS_ONCE),
            new Kill("forgotten-calls", 20, Invariant.ONE_TOKEN),
            new Kill("unchecked-replay", 417, Invariant.ONE_TOKEN),
            new Kill("forgotten-failures", 14, Invariant.TRIES_ARE_KEPT),
            new Kill("forgotten-decision", 60, Invariant.GRAPH_ENDS),
            new Kill("lost-limit", 20, Invariant.GRAPH_ENDS),
            new Kill("unwritten-return", 14, Invariant.REPLAY_EQUALS_LIVE),
            new Kill("unwritten-result", 8, Invariant.REPLAY_EQUALS_LIVE),
            new Kill("wrong-winner", 8, Invariant.CHOICE_IS_RIGHT),
            new Kill("unwritten-skip", 8, Invariant.REPLAY_EQUALS_LIVE),
            new Kill("hasty-clean-up", 49, Invariant.CLEAN_UP_IS_LAST),
            new Kill("terminating-cancel", 27, Invariant.CLEAN_UP_IS_DONE),
            new Kill("told-once", 299, Invariant.ANSWER_IS_KEPT),
            new Kill("unwritten-interruption", 27, Invariant.REPLAY_EQUALS_LIVE),
            new Kill("new-tokens", 25, Invariant.ONE_TOKEN),
            new Kill("unwritten-revival", 25, Invariant.REPLAY_EQUALS_LIVE),
            new Kill("forgotten-values", 68, Invariant.ANSWER_IS_KEPT),
            new Kill("forgotten-action", 20, Invariant.ACTION_IS_ONCE),
            new Kill("lost-exposure", 6, Invariant.EXPOSED_IS_LATEST),
            new Kill("kept-code", 65, Invariant.CODE_IS_ACCEPTED),
            new Kill("impure-runs-ahead", 106, Invariant.HELD_IS_UNSEEN),
            new Kill("answer-runs-ahead", 91, Invariant.HELD_IS_UNSEEN),
            new Kill("forgotten-held-events", 114, Invariant.RECORDED_ONCE),
            new Kill("unheld-reply", 7, Invariant.COMMITTED_BEFORE_TOLD),
            new Kill("late-wake-up", 64, Invariant.WOKEN_IN_TIME),
            new Kill("pruned-while-passivated", 3, Invariant.UNFINISHED_IS_KEPT),
            new Kill("ignored-retract", 1, Invariant.NO_SLOT_IDLES),
            new Kill("unpublished-joiner", 1, Invariant.NO_SLOT_IDLES),
            new Kill("silent-backlog", 1, Invariant.NO_SLOT_IDLES),
            new Kill("false-yield", 1, Invariant.STARTED_STAYS),
            new Kill("lost-place", 1, Invariant.NO_SLOT_IDLES),
            new Kill("unreleased-slots", 1, Invariant.NO_SLOT_IDLES),
            new Kill("hidden-holdings", 1, Invariant.NO_SLOT_IDLES),
            new Kill("forgotten-name", 3, Invariant.NAME_PROTECTS),
            new Kill("pruned-failure", 25, Invariant.NAME_PROTECTS));

    @TestFactory
    Stream<DynamicTest> aBugIsFoundByItsSeed() {
        Map<String, Mutant> mutants = new TreeMap<>();
        MutantCatalogue.all().forEach(mutant -> mutants.put(mutant.name(), mutant));
        return KILLS.stream()
                .map(kill -> DynamicTest.dynamicTest(
                        kill.mutant(),
                        () -> assertThat(MutantHunt.tryOne(mutants.get(kill.mutant()), kill.seed()))
                                .get()
                                .extracting(find -> find.violation().invariant())
                                .isEqualTo(kill.invariant())));
    }

    /** Effects have to wait at a worker whose machine sleeps, which is rare among all faults. */
    @ParameterizedTest
    @CsvSource({"sleeping-lease, 418", "trusted-lease, 16"})
    void aLeaseThatIsTrustedForTooLongIsFoundWhereWorkersAreSuspended(String name, long seed) {
        Mutant mutant = MutantCatalogue.all().stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow();
        Soak soak = new Soak(FaultSet.SUSPEND).withSeams(mutant.seams().get());
        assertThat(soak.run(seed).violation())
                .get()
                .extracting(Violation::invariant)
                .isEqualTo(Invariant.IMPURE_IS_ONCE);
    }

    @Test
    void eachBugHasANameOfItsOwn() {
        assertThat(MutantCatalogue.all())
                .extracting(Mutant::name)
                .hasSizeGreaterThan(70)
                .doesNotHaveDuplicates();
    }
}
