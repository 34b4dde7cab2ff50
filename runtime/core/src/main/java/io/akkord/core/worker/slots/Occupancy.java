package io.akkord.core.worker.slots;

import io.akkord.api.TaskOptions;
import io.akkord.core.liveness.WorkerInfo;
import io.akkord.core.worker.state.TaskRow;
import java.util.Map;
import java.util.TreeMap;

/** Counts the slots, step threads and named resources that running tasks occupy. */
final class Occupancy {

    static final String SLOTS = TaskOptions.SLOTS;
    static final String STEP_THREADS = "akkord:step-threads";

    private final WorkerSettings settings;
    private final Map<String, Integer> resources = new TreeMap<>();
    private int slots;
    private int steps;
    private int tasks;
    private long starts;

    /** The slots that tasks occupy besides their first ones. Any thread may read it. */
    private volatile int furtherSlots;

    Occupancy(WorkerSettings settings) {
        this.settings = settings;
    }

    Occupancy copy() {
        Occupancy copy = new Occupancy(settings);
        copy.resources.putAll(resources);
        copy.slots = slots;
        copy.steps = steps;
        copy.tasks = tasks;
        copy.starts = starts;
        return copy;
    }

    void add(TaskRow row) {
        row.startNumber = ++starts;
        count(row, 1);
    }

    /** Returns whether the task was counted. A copy does not count the tasks that began after it was made. */
    boolean remove(TaskRow row) {
        if (row.startNumber > starts) {
            return false;
        }
        count(row, -1);
        return true;
    }

    private void count(TaskRow row, int sign) {
        tasks += sign;
        if (row.isStep()) {
            steps += sign;
        } else {
            slots += sign * row.slots;
            steps += row.excludesSteps ? sign * settings.stepThreads() : 0;
        }
        if (row.slots > 1) {
            int further = furtherSlots + sign * (row.slots - 1);
            furtherSlots = further;
        }
        if (!row.options().resources().isEmpty()) {
            row.options().resources().forEach((name, amount) -> resources.merge(name, sign * amount, Integer::sum));
        }
    }

    /** Returns all that must be free for a task to begin, including its slots or its thread. */
    Map<String, Integer> needs(TaskRow row) {
        Map<String, Integer> needs = new TreeMap<>();
        if (!settings.resources().containsKey(WorkerInfo.UNRESTRICTED)) {
            needs.putAll(row.options().resources());
        }
        needs.put(threadsOf(row.isStep()), row.slots);
        if (row.excludesSteps) {
            needs.put(STEP_THREADS, settings.stepThreads());
        }
        return needs;
    }

    static String threadsOf(boolean isStep) {
        return isStep ? STEP_THREADS : SLOTS;
    }

    static boolean isThreads(String name) {
        return name.equals(SLOTS) || name.equals(STEP_THREADS);
    }

    int free(String name) {
        return switch (name) {
            case SLOTS -> settings.slots() - slots;
            case STEP_THREADS -> settings.stepThreads() - steps;
            default -> settings.resources().getOrDefault(name, 0) - resources.getOrDefault(name, 0);
        };
    }

    boolean leaves(Map<String, Integer> needs) {
        return needs.entrySet().stream().allMatch(need -> need.getValue() <= free(need.getKey()));
    }

    int slots() {
        return slots;
    }

    int furtherSlots() {
        return furtherSlots;
    }

    boolean hasBegunLast(TaskRow row) {
        return row.startNumber == starts;
    }

    int steps() {
        return steps;
    }

    int tasks() {
        return tasks;
    }
}
