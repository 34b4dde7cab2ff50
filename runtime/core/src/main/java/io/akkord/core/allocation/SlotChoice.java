package io.akkord.core.allocation;

import io.akkord.core.load.Footprint;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the line that gets a worker's free slot. If the best request does not fit yet, what it lacks is kept from the later ones,
 * so small requests cannot starve a large one. Requests that need none of it still pass.
 */
final class SlotChoice {
    private final Books books;
    private final long now;

    SlotChoice(Books books, long nowNanos) {
        this.books = books;
        this.now = nowNanos;
    }

    @Nullable
    Line forSlotOf(Capacity.Worker worker) {
        List<Line> lines = new ArrayList<>(books.lines.boundTo(SlotShape.ANY));
        lines.addAll(books.lines.boundTo(worker.key));
        lines.removeIf(line -> !wantsSlots(line) || !worker.allows(line.key.shape()) || !mayTakeSlots(line, worker));
        // Two requests would fill the pauses of each other's reservations, so only the best one may have any.
        boolean mayReserve = true;
        for (Line line = takeBest(lines); line != null; line = takeBest(lines)) {
            if (!books.isWithinQuota(line.first())) {
                String owner = line.key.limitedOwner();
                if (mayReserve && line.reservedQuota.reserve(SlotShape.ANY, now)) {
                    lines.removeIf(other -> other.key.limitedOwner().equals(owner));
                }
                mayReserve = false;
                continue;
            }
            List<String> lacking = lackingResources(line, worker);
            if (lacking.isEmpty() && fits(line, slots(line, worker), Math.min(worker.freeSlots(), room(line)))) {
                return line;
            }
            boolean keeps = isSingle(line) || (mayReserve && line.reserved.reserve(worker.key, now));
            mayReserve &= isSingle(line);
            if (keeps) {
                lines.removeIf(other -> lacking.isEmpty()
                        || lacking.stream().anyMatch(footprint(other).namedResources()::containsKey));
            }
        }
        return null;
    }

    boolean anyWantsSlots() {
        return books.lines.all().stream().anyMatch(this::wantsSlots);
    }

    private boolean wantsSlots(Line line) {
        return !footprint(line).step() && !books.isAtQuota(line.first().graph().entitlement);
    }

    /** @param onlyInTurn whether steps leave the quota to their owner's tasks that go before them */
    @Nullable
    Line forStep(boolean onlyInTurn) {
        List<Line> lines = new ArrayList<>(books.lines.boundTo(SlotShape.ANY));
        lines.removeIf(line -> !footprint(line).step() || !books.isWithinQuota(line.first()));
        lines.removeIf(line -> onlyInTurn
                && books.lines.all().stream()
                        .anyMatch(other ->
                                other.key.limitedOwner().equals(line.key.limitedOwner()) && other.isBefore(line, now)));
        return takeBest(lines);
    }

    private @Nullable Line takeBest(List<Line> lines) {
        int best = 0;
        for (int i = 1; i < lines.size(); i++) {
            best = lines.get(i).isBefore(lines.get(best), now) ? i : best;
        }
        return lines.isEmpty() ? null : lines.remove(best);
    }

    private boolean mayTakeSlots(Line line, Capacity.Worker worker) {
        return room(line) > 0
                && (long) slots(line, worker) * Want.WHOLE
                        <= books.capacity.total().slots() - books.keptFrom(line.key.pool());
    }

    private long room(Line line) {
        return books.capacity.freeSlots() - books.keptFrom(line.key.pool());
    }

    private static List<String> lackingResources(Line line, Capacity.Worker worker) {
        return footprint(line).namedResources().entrySet().stream()
                .filter(amount -> !fits(line, amount.getValue(), worker.free(amount.getKey())))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Short tasks may queue behind the last short tasks of an earlier grant, which keeps the slot busy meanwhile. */
    private static boolean fits(Line line, int needed, long free) {
        return line.first().want().size() < Want.WHOLE
                ? free > (needed - 1L) * Want.WHOLE
                : free >= (long) needed * Want.WHOLE;
    }

    /** Such a request keeps only fractions from the others, so it may do that on every worker. */
    private static boolean isSingle(Line line) {
        return footprint(line).slots() == 1
                && footprint(line).namedResources().values().stream().allMatch(amount -> amount == 1);
    }

    private static int slots(Line line, Capacity.Worker worker) {
        return Math.min(worker.slots(), footprint(line).slots());
    }

    private static Footprint footprint(Line line) {
        return line.key.shape().footprint();
    }
}
