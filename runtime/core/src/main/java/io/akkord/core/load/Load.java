package io.akkord.core.load;

import io.akkord.api.TaskOptions;
import io.akkord.core.liveness.WorkerInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Counts the tasks that run on one worker or are ready there, by their footprints. */
public record Load(List<Part> parts) {
    public static final Load NONE = new Load(List.of());

    /** The count is positive. */
    public record Part(Footprint footprint, int count) {}

    /** Adds tasks, or removes them if the count is negative. No count falls below zero. */
    public Load plus(Footprint footprint, int count) {
        if (count == 0) {
            return this;
        }
        List<Part> sum = new ArrayList<>(parts);
        int index = 0;
        while (index < sum.size() && !sum.get(index).footprint().equals(footprint)) {
            index++;
        }
        int total = count + (index < sum.size() ? sum.remove(index).count() : 0);
        if (total > 0) {
            sum.add(index, new Part(footprint, total));
        }
        return sum.isEmpty() ? NONE : new Load(List.copyOf(sum));
    }

    public Load plus(Load other) {
        return parts.isEmpty() ? other : combine(other, 1);
    }

    public Load minus(Load other) {
        return combine(other, -1);
    }

    private Load combine(Load other, int sign) {
        Load sum = this;
        for (Part part : other.parts) {
            sum = sum.plus(part.footprint(), sign * part.count());
        }
        return sum;
    }

    /**
     * Leaves out the tasks of one graph that exceed a worker's slots. Graphs take turns on a worker, so the length of one graph's
     * queue does not matter to the others.
     */
    public Load cappedAt(int slots) {
        Load capped = this;
        for (Part part : parts) {
            int most = part.footprint().step()
                    ? part.count()
                    : (slots - 1) / part.footprint().slots() + 1;
            if (part.count() > most) {
                capped = capped.plus(part.footprint(), most - part.count());
            }
        }
        return capped;
    }

    /** Counts the slots, or the threads of steps, that the tasks ask for. Tasks that have to wait for resources do not count. */
    public int threads(WorkerInfo worker, boolean ofSteps) {
        int threads = 0;
        Load supplied = NONE;
        for (Part part : parts) {
            int count = Math.min(part.count(), supplied.room(worker, part.footprint()));
            if (!part.footprint().resources().isEmpty()) {
                supplied = supplied.plus(part.footprint(), count);
            }
            threads += part.footprint().step() == ofSteps
                    ? count * part.footprint().threadsOn(worker)
                    : 0;
        }
        return threads;
    }

    /** Returns whether the resources that these tasks leave suffice for another one. Slots are not considered. */
    public boolean leavesResources(WorkerInfo worker, Footprint wanted) {
        return room(worker, wanted) > 0;
    }

    private int room(WorkerInfo worker, Footprint wanted) {
        long room = Integer.MAX_VALUE;
        if (!wanted.resources().isEmpty() && !worker.resources().containsKey(WorkerInfo.UNRESTRICTED)) {
            for (Map.Entry<String, Integer> amount : wanted.resources().entrySet()) {
                long left = worker.resources().getOrDefault(amount.getKey(), 0) - used(amount.getKey());
                boolean counts = amount.getValue() > 0 && !amount.getKey().equals(TaskOptions.SLOTS);
                room = counts ? Math.min(room, left / amount.getValue()) : room;
            }
        }
        return (int) Math.max(0, room);
    }

    private long used(String resource) {
        long used = 0;
        for (Part part : parts) {
            used += (long) part.count() * part.footprint().resources().getOrDefault(resource, 0);
        }
        return used;
    }
}
