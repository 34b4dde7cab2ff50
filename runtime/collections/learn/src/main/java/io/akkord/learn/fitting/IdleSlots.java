package io.akkord.learn.fitting;

import io.akkord.api.TaskEnvironment;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Shares independent pieces of one task's work with a further thread for each idle slot of its worker. */
public final class IdleSlots {

    private IdleSlots() {}

    /** Returns the results of the pieces in their order, or throws the failure of the first piece that has one. */
    public static <T> List<T> map(int count, IntFunction<T> piece) {
        List<FutureTask<T>> pieces = IntStream.range(0, count)
                .mapToObj(index -> new FutureTask<T>(() -> piece.apply(index)))
                .toList();
        int helpers = Math.min(count - 1, TaskEnvironment.current().idleSlots());
        try {
            for (int i = 0; i < helpers; i++) {
                // A piece is run only by the first thread that reaches it.
                Thread helper = new Thread(() -> pieces.forEach(FutureTask::run), "akkord-learn-helper");
                helper.setDaemon(true);
                helper.start();
            }
            List<T> results = new ArrayList<>();
            for (FutureTask<T> next : pieces) {
                Interrupts.check();
                next.run();
                while (results.size() < count && pieces.get(results.size()).isDone()) {
                    results.add(await(pieces.get(results.size())));
                }
            }
            pieces.subList(results.size(), count).forEach(running -> results.add(await(running)));
            return results;
        } finally {
            pieces.forEach(each -> each.cancel(true));
        }
    }

    private static <T> T await(FutureTask<T> piece) {
        try {
            return piece.get();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new CancellationException("the training was interrupted");
        } catch (ExecutionException failed) {
            if (failed.getCause() instanceof Error error) {
                throw error;
            }
            throw failed.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(failed);
        }
    }
}
