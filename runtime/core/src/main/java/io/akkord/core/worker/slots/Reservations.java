package io.akkord.core.worker.slots;

import io.akkord.core.worker.state.GraphQueue.Entry;
import io.akkord.core.worker.state.TaskRow;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Holds the tasks whose turn has come but which lack slots or resources. The first task that lacks something gets a
 * {@link Reservation}, and the others step aside until something changes. A reservation yields only to earlier ones, so
 * reservations never wait for each other in a cycle. There is about one for each resource.
 */
final class Reservations {

    private final Occupancy running;
    private final ToIntFunction<String> free;
    private final Consumer<TaskRow> requeue;
    private final LongSupplier clock;
    private final List<Reservation> reservations = new ArrayList<>();
    private final List<TaskRow> aside = new ArrayList<>();

    /** @param free gives the amount that neither running tasks nor bundles occupy */
    Reservations(Occupancy running, ToIntFunction<String> free, Consumer<TaskRow> requeue, LongSupplier clock) {
        this.running = running;
        this.free = free;
        this.requeue = requeue;
        this.clock = clock;
    }

    /** Returns whether a thread is free and not reserved. */
    boolean leaveThread(boolean forStep) {
        return available(Occupancy.threadsOf(forStep), reservations.size()) > 0;
    }

    /** Returns whether a task for which a thread is left may begin. Otherwise the task stays here. */
    boolean admit(TaskRow row) {
        if (row.needsOnlyAThread()) {
            return true;
        }
        Map<String, Integer> needs = running.needs(row);
        List<String> lacking = lacking(needs, reservations.size());
        if (lacking.stream().anyMatch(name -> isCovered(name, needs.getOrDefault(name, 0)))) {
            aside.add(row);
        } else if (!lacking.isEmpty()) {
            reserve(row, lacking);
        }
        return lacking.isEmpty();
    }

    private boolean isCovered(String name, int amount) {
        return reservations.stream().anyMatch(each -> each.covers(name, amount));
    }

    private void reserve(TaskRow row, List<String> names) {
        Reservation reservation = new Reservation(row, running.needs(row), clock.getAsLong());
        reservation.lacks(names);
        reservations.add(reservation);
    }

    private List<String> lacking(Map<String, Integer> needs, int position) {
        return needs.entrySet().stream()
                .filter(need -> need.getValue() > available(need.getKey(), position))
                .map(Map.Entry::getKey)
                .toList();
    }

    private long available(String name, int position) {
        long amount = free.applyAsInt(name);
        for (int i = 0; i < position; i++) {
            amount -= reservations.get(i).held(name);
        }
        return amount;
    }

    /** Brings the reservations up to date, and returns the first step or other task that now has all that it needs. */
    @Nullable
    TaskRow satisfied(boolean isStep) {
        if (reservations.isEmpty()) {
            return null;
        }
        if (reservations.removeIf(each -> each.row.state != TaskRow.State.READY)) {
            requeueAside();
        }
        for (int i = 0; i < reservations.size(); i++) {
            Reservation each = reservations.get(i);
            List<String> lacking = lacking(each.needs, i);
            each.lacks(lacking);
            if (lacking.isEmpty() && each.row.isStep() == isStep) {
                return each.row;
            }
        }
        return null;
    }

    /** Ends the reservation of a task that is taken. */
    void remove(TaskRow row) {
        reservations.removeIf(each -> each.row == row);
        requeueAside();
    }

    /** A waiting task needs less than before, so it tries again. */
    void narrowed(TaskRow row) {
        if (reservations.removeIf(each -> each.row == row)) {
            aside.add(row);
        }
        requeueAside();
    }

    /** @param mayHandOver whether a task that has stepped aside may get a reservation out of turn */
    void ended(TaskRow row, boolean mayHandOver) {
        if (reservations.isEmpty()) {
            return;
        }
        boolean hasChanged = !row.options().resources().isEmpty();
        for (Reservation each : reservations) {
            hasChanged |= each.ended(row, clock.getAsLong());
        }
        if (hasChanged) {
            dissolveSmall(row.options().resources());
            if (mayHandOver) {
                handOver(!row.isStep());
            }
            requeueAside();
        }
    }

    /** Small tasks cannot starve, so the order decides anew among them. A more urgent one may have come. */
    private void dissolveSmall(Map<String, Integer> freed) {
        for (Reservation each : List.copyOf(reservations)) {
            if (each.isSmall()
                    && each.row.options().resources().keySet().stream().anyMatch(freed::containsKey)) {
                reservations.remove(each);
                aside.add(each.row);
            }
        }
    }

    /** Steps and other tasks have no common order, so they take turns at the resources that both need. */
    private void handOver(boolean toStep) {
        if (reservations.stream().noneMatch(each -> each.row.isStep() == toStep)) {
            aside.stream()
                    .filter(row -> row.isStep() == toStep && row.state == TaskRow.State.READY)
                    .min(Comparator.comparing(row -> Entry.of(row, row.sequence)))
                    .ifPresent(row -> {
                        aside.remove(row);
                        reserve(row, List.copyOf(row.options().resources().keySet()));
                    });
        }
    }

    void suspendOverdue() {
        for (Reservation each : reservations) {
            if (each.suspendIfOverdue(running, clock.getAsLong())) {
                requeueAside();
            }
        }
    }

    private void requeueAside() {
        aside.forEach(requeue);
        aside.clear();
    }

    void forEachWaiting(Consumer<TaskRow> action) {
        reservations.forEach(each -> action.accept(each.row));
        aside.forEach(action);
    }
}
