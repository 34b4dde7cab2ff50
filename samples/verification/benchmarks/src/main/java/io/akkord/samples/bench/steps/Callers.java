package io.akkord.samples.bench.steps;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * Calls one system's workflows as a {@link StepsProcess} requests, and times them. The programs of all systems use this class, so
 * it depends on the JDK alone.
 */
public final class Callers {

    /** The first word of an answer. */
    public static final String ANSWER = "nanos";

    private static final AtomicInteger EFFECTS = new AtomicInteger();

    /** The system that is measured. */
    public interface Workflows {
        /** Runs a workflow whose steps each call {@link #countDown}, and returns what is left of their number. */
        int run(String workload, String name, int steps);
    }

    private final Workflows workflows;
    private final AtomicLong names = new AtomicLong();
    private final ExecutorService threads = Executors.newCachedThreadPool(work -> {
        Thread caller = new Thread(work, "caller");
        caller.setDaemon(true);
        return caller;
    });

    public Callers(Workflows workflows) {
        this.workflows = workflows;
    }

    /** The effect of one step. */
    public static int countDown(int left) {
        EFFECTS.incrementAndGet();
        return left - 1;
    }

    /** Carries out the request {@code WORKLOAD STEPS MILLIS CALLERS PERIOD_MILLIS}, and returns the time of each run. */
    public String answer(String request) {
        String[] words = request.split(" ", -1);
        int steps = Integer.parseInt(words[1]);
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(Long.parseLong(words[2]));
        long period = TimeUnit.MILLISECONDS.toNanos(Long.parseLong(words[4]));
        List<CompletableFuture<List<Long>>> others = new ArrayList<>();
        for (int caller = 1; caller < Integer.parseInt(words[3]); caller++) {
            others.add(CompletableFuture.supplyAsync(() -> repeat(words[0], steps, end, period), threads));
        }
        List<Long> times = repeat(words[0], steps, end, period);
        others.forEach(caller -> times.addAll(caller.join()));
        int effects = EFFECTS.getAndSet(0);
        if (effects != times.size() * steps) {
            throw new IllegalStateException(
                    times.size() + " workflows of " + steps + " steps had " + effects + " effects");
        }
        StringBuilder answer = new StringBuilder(ANSWER);
        times.forEach(nanos -> answer.append(' ').append(nanos));
        return answer.toString();
    }

    /** With a period, a workflow that is due starts even if it is late, so the number of runs is fixed. */
    private List<Long> repeat(String workload, int steps, long end, long period) {
        List<Long> times = new ArrayList<>();
        long due = System.nanoTime();
        do {
            times.add(time(workload, steps));
            due = period == 0 ? System.nanoTime() : due + period;
            while (System.nanoTime() - due < 0) {
                LockSupport.parkNanos(due - System.nanoTime());
            }
        } while (due - end < 0);
        return times;
    }

    private long time(String workload, int steps) {
        String name = "steps-" + names.incrementAndGet();
        long began = System.nanoTime();
        int left = workflows.run(workload, name, steps);
        long nanos = System.nanoTime() - began;
        if (left != 0) {
            throw new IllegalStateException(name + " gave " + left + " instead of 0");
        }
        return nanos;
    }
}
