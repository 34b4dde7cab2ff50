package io.akkord.execution.sweep;

import io.akkord.api.AkkordException;
import io.akkord.api.Results;
import io.akkord.execution.inline.InlineCluster;
import io.akkord.execution.inline.InlineCodecs;
import io.akkord.execution.loop.EventLoop;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/** Carries out the runs of a sweep, several at a time if that is allowed, and hands over their results in order. */
public final class RunPool {

    /** Each thread may be this many runs ahead of the oldest unfinished one. */
    private static final int AHEAD = 8;

    /** Serves one run at a time. Later runs reuse its loader, because class lookups are cached by it. */
    public record Runner(Supplier<Subject> subjects, ClassLoader loader) {}

    private final Queue<Runner> free;
    private final int parallelism;
    private final InlineCodecs codecs;
    private final int workers;

    public RunPool(List<Runner> runners, InlineCodecs codecs, int workers) {
        this.free = new ConcurrentLinkedQueue<>(runners);
        this.parallelism = runners.size();
        this.codecs = codecs;
        this.workers = workers;
    }

    /** Carries out one run in the calling thread. */
    SweepRun.Result run(SweepCase which, SweepRun.Expectation expected) {
        Runner runner = free.remove();
        try (Subject subject = runner.subjects().get();
                InlineCluster cluster = new InlineCluster(
                        EventLoop.inVirtualTime(InlineCluster.VIRTUAL_START), runner.loader(), codecs, true)) {
            cluster.useWorkers(workers);
            cluster.useSeed(which.seed());
            return new SweepRun(which, subject, cluster, expected).run();
        } catch (RuntimeException e) {
            throw new AkkordException("the sweep has stopped in the run \"" + which + "\": " + e, e);
        } finally {
            free.add(runner);
        }
    }

    /** Gives each result to the receiver in the calling thread. */
    void runAll(List<SweepCase> cases, SweepRun.Expectation expected, BiConsumer<SweepCase, SweepRun.Result> receiver) {
        if (parallelism == 1) {
            cases.forEach(each -> receiver.accept(each, run(each, expected)));
            return;
        }
        ExecutorService threads = Executors.newFixedThreadPool(parallelism, body -> new Thread(body, "akkord-sweep"));
        try {
            Queue<CompletableFuture<SweepRun.Result>> started = new ArrayDeque<>();
            Iterator<SweepCase> unstarted = cases.iterator();
            for (SweepCase oldest : cases) {
                while (unstarted.hasNext() && started.size() < AHEAD * parallelism) {
                    SweepCase next = unstarted.next();
                    started.add(CompletableFuture.supplyAsync(() -> run(next, expected), threads));
                }
                receiver.accept(oldest, Results.await(started.remove()));
            }
        } finally {
            stop(threads);
        }
    }

    /** Waits until interrupted runs have closed their worlds. */
    private static void stop(ExecutorService threads) {
        threads.shutdownNow();
        try {
            threads.awaitTermination(1, TimeUnit.MINUTES);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
