package io.akkord.core.coordination;

import io.akkord.core.coordination.Answer.Outcome;
import io.akkord.core.coordination.CoordinationEvent.AskAnswered;
import io.akkord.core.coordination.CoordinationEvent.AskForgotten;
import io.akkord.core.coordination.CoordinationEvent.LeaseEnded;
import io.akkord.core.coordination.CoordinationEvent.RateUsed;
import io.akkord.core.coordination.Request.Phase;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * The asks without an answer, and what becomes of those that have one. They are served by their {@link Precedence}; one that names no
 * time is as old as this life's knowledge of it.
 */
final class WaitingAsks {

    /** Who was silent for longer may be dead, and would take an item or a place with it: it keeps its turn and gets nothing. */
    private static final long SILENT_MILLIS = 4 * ArbiterClient.BEAT_MILLIS;

    private record Key(Lease lease, long ask) {}

    private record Waiter(long number, Phase phase, Ask ask, Precedence precedence) {}

    private static final Comparator<Waiter> ORDER = Comparator.<Waiter, Boolean>comparing(
                    waiter -> waiter.ask().value().length == 0)
            .thenComparing(Waiter::precedence);

    private final CoordinationState state;
    private final Consumer<CoordinationEvent> recorder;
    private final LongSupplier rateMillis;
    private final Map<Key, Waiter> line = new LinkedHashMap<>();
    private final Regrouping regrouping = new Regrouping();

    /** @param recorder applies each fact at once */
    WaitingAsks(CoordinationState state, Consumer<CoordinationEvent> recorder, LongSupplier rateMillis) {
        this.state = state;
        this.rateMillis = rateMillis;
        this.recorder = recorder;
    }

    /** Takes a request for all that the owner wants now. */
    void replace(Lease lease, Request request) {
        Set<Long> wanted = request.entries().stream().map(Request.Entry::number).collect(Collectors.toSet());
        withdraw(lease, wanted);
        lease.request = request;
        for (long ask : List.copyOf(lease.answers.keySet())) {
            if (!wanted.contains(ask)) {
                returnItem(Objects.requireNonNull(lease.answers.get(ask)));
                recorder.accept(new AskForgotten(lease.owner, lease.version(), ask));
            }
        }
        request.entries().forEach(entry -> enter(lease, entry));
    }

    private void enter(Lease lease, Request.Entry entry) {
        Key key = new Key(lease, entry.number());
        AskAnswered before = lease.answers.get(entry.number());
        Waiter waiter = line.get(key);
        Ask ask = waiter == null ? entry.ask().orElse(null) : waiter.ask();
        if (before != null) {
            if (entry.phase().hasBegun()) {
                begun(lease, entry, before.holds());
            }
        } else if (ask != null && entry.phase().hasBegun()) {
            begun(lease, entry, ask.needs());
        } else if (ask != null) {
            line.put(
                    key,
                    new Waiter(entry.number(), entry.phase(), ask, waiter == null ? arrive(ask) : waiter.precedence()));
        }
    }

    private Precedence arrive(Ask ask) {
        Precedence given = ask.precedence();
        if (given.submittedMillis() == 0) {
            return new Precedence(given.priority(), rateMillis.getAsLong());
        }
        regrouping.heard(given.submittedMillis(), rateMillis.getAsLong());
        return given;
    }

    /** Tasks that were waiting for places will ask again, in no particular order. */
    void regroup() {
        regrouping.begin(rateMillis.getAsLong());
    }

    /** When places are granted again, by the clock of rates; {@link Long#MAX_VALUE} if they are now. */
    long regroupedMillis() {
        return regrouping.endMillis(rateMillis.getAsLong());
    }

    /** For the asks of which this life has heard only the numbers. */
    List<Answer> unknown(Lease lease) {
        return lease.entries().stream()
                .map(Request.Entry::number)
                .filter(ask -> !lease.answers.containsKey(ask) && !line.containsKey(new Key(lease, ask)))
                .map(ask -> Answer.of(ask, Outcome.UNKNOWN))
                .toList();
    }

    private void withdraw(Lease lease, Set<Long> except) {
        lease.entries().stream()
                .filter(entry -> !except.contains(entry.number()))
                .forEach(entry -> line.remove(new Key(lease, entry.number())));
    }

    /** A body that runs has its places, also one that began under a lease that has ended. */
    private void begun(Lease lease, Request.Entry entry, List<Need> held) {
        line.remove(new Key(lease, entry.number()));
        AskAnswered before = lease.answers.get(entry.number());
        Outcome outcome = entry.phase() == Phase.ENDED ? Outcome.DENIED : Outcome.DONE;
        List<Need> kept = held.stream()
                .filter(need -> outcome == Outcome.DONE && !need.isRate())
                .toList();

        useRates(held);
        if (before == null || before.answer().outcome() != outcome || !kept.equals(held)) {
            recorder.accept(new AskAnswered(lease.owner, lease.version(), Answer.of(entry.number(), outcome), kept));
        }
    }

    private void useRates(List<Need> needs) {
        needs.stream()
                .filter(Need::isRate)
                .forEach(rate ->
                        recorder.accept(new RateUsed(rate.counter(), rateMillis.getAsLong(), rate.periodMillis())));
    }

    /** Nobody knows whether the owner has used the rates that it was granted, so they count. */
    void end(Lease lease) {
        if (!lease.entries().isEmpty()) {
            regroup();
        }
        withdraw(lease, Set.of());
        lease.answers.values().forEach(answered -> useRates(answered.holds()));
        lease.answers.values().forEach(this::returnItem);
        recorder.accept(new LeaseEnded(lease.owner));
    }

    /** Only a borrowed item is both held and a value. */
    private void returnItem(AskAnswered answered) {
        if (!answered.holds().isEmpty() && answered.answer().value().length > 0) {
            recorder.accept(new CoordinationEvent.ItemPut(
                    answered.holds().getFirst().counter(), answered.answer().value()));
        }
    }

    /** Answers what can be: writes first, so that those who wait for them are served in their order. */
    void serve(long millis) {
        if (line.isEmpty()) {
            return;
        }
        Admission admission = new Admission(state);
        boolean regroups = regroupedMillis() != Long.MAX_VALUE;
        List<Map.Entry<Key, Waiter>> ordered = line.entrySet().stream()
                .filter(next -> millis - next.getKey().lease().heardMillis <= SILENT_MILLIS)
                .filter(next -> !(regroups && hasAge(next.getValue())))
                .map(next -> Map.entry(next.getKey(), next.getValue()))
                .sorted(Map.Entry.comparingByValue(ORDER))
                .toList();
        for (Map.Entry<Key, Waiter> next : ordered) {
            if (serve(next.getKey().lease(), next.getValue(), admission)) {
                line.remove(next.getKey());
            }
        }
    }

    private static boolean hasAge(Waiter waiter) {
        return waiter.ask().precedence().submittedMillis() != 0;
    }

    private boolean serve(Lease lease, Waiter entry, Admission admission) {
        Optional<Answer> answer = answer(entry.number(), entry.ask(), admission);
        if (answer.isEmpty() && entry.phase() != Phase.LAST_TRY) {
            return false;
        }

        Answer given = answer.orElseGet(() -> Answer.of(entry.number(), Outcome.DENIED));
        recorder.accept(new AskAnswered(
                lease.owner, lease.version(), given, given.done() ? entry.ask().needs() : List.of()));
        return true;
    }

    private Optional<Answer> answer(long number, Ask ask, Admission admission) {
        if (ask.fence() != 0 && !state.isHeld(ask.fence())) {
            return Optional.of(Answer.of(number, Outcome.FENCED));
        }
        if (!ask.kind().holds() || ask.kind() == Ask.Kind.BORROW) {
            return state.values.answer(number, ask, recorder);
        }
        return admission.admits(ask.needs())
                ? Optional.of(new Answer(number, Outcome.DONE, state.token + 1, new byte[0]))
                : Optional.empty();
    }

    boolean isEmpty() {
        return line.isEmpty();
    }
}
