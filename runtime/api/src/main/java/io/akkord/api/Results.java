package io.akkord.api;

import io.akkord.api.internal.Surroundings;
import io.akkord.api.internal.concurrent.Delays;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Provides blocking access to the completion stages that sessions and handles return. */
public final class Results {

    private Results() {}

    /**
     * Blocks until the stage completes and returns its value. An unchecked exception is rethrown unwrapped, with the
     * caller's stack trace.
     *
     * @throws AkkordException if the thread is interrupted or the stage fails with a checked exception
     */
    public static <T> T await(CompletionStage<T> result) {
        try {
            Surroundings inline = Surroundings.ofThisThread();
            if (inline != null) {
                inline.await(result, ChronoUnit.FOREVER.getDuration());
            }
            return result.toCompletableFuture().get();
        } catch (InterruptedException e) {
            throw interrupted(e);
        } catch (ExecutionException e) {
            Throwable cause = causeOf(e);
            if (cause instanceof RuntimeException unchecked) {
                unchecked.setStackTrace(here());
                throw unchecked;
            }
            throw new AkkordException("failed: " + cause, cause);
        }
    }

    /**
     * Blocks until any stage succeeds or fails, or until the timeout expires. No callbacks remain attached to the
     * stages afterward.
     *
     * @return whether at least one stage has finished
     * @throws AkkordException if the thread is interrupted
     */
    public static boolean awaitAny(List<? extends CompletionStage<?>> stages, Duration limit) {
        List<CompletableFuture<?>> all = stages.stream()
                .<CompletableFuture<?>>map(CompletionStage::toCompletableFuture)
                .toList();
        if (all.stream().noneMatch(CompletableFuture::isDone)) {
            CompletableFuture<Boolean> over = new CompletableFuture<>();
            CompletableFuture<Boolean> any = CompletableFuture.anyOf(
                            Stream.concat(all.stream(), Stream.of(over)).toArray(CompletableFuture<?>[]::new))
                    .handle((value, error) -> true);
            Surroundings inline = Surroundings.ofThisThread();
            try {
                if (inline == null) {
                    await(Delays.completeOnTimeout(
                            any, true, TimeUnit.NANOSECONDS.convert(limit), TimeUnit.NANOSECONDS));
                } else {
                    inline.await(any, limit);
                }
            } catch (InterruptedException e) {
                throw interrupted(e);
            } finally {
                over.complete(true);
            }
        }
        return all.stream().anyMatch(CompletableFuture::isDone);
    }

    /**
     * Returns the underlying failure without any {@code CompletionException} or {@code ExecutionException} wrappers.
     */
    public static Throwable causeOf(Throwable error) {
        Throwable cause = error;
        while ((cause instanceof CompletionException || cause instanceof ExecutionException)
                && cause.getCause() != null) {
            cause = cause.getCause();
        }
        return cause;
    }

    /** An exception of another thread has that one's lines, which say nothing to the caller. */
    private static StackTraceElement[] here() {
        StackTraceElement[] all = Thread.currentThread().getStackTrace();
        return Stream.of(all)
                .skip(1)
                .dropWhile(line -> line.getClassName().equals(Results.class.getName()))
                .toArray(StackTraceElement[]::new);
    }

    private static AkkordException interrupted(InterruptedException cause) {
        Thread.currentThread().interrupt();
        return new AkkordException("interrupted while waiting for a result", cause);
    }
}
