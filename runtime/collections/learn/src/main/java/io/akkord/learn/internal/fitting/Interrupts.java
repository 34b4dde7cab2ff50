package io.akkord.learn.internal.fitting;

import java.util.concurrent.CancellationException;

/** Lets long work end when its task is cancelled. */
public final class Interrupts {

    private Interrupts() {}

    public static void check() {
        if (Thread.currentThread().isInterrupted()) {
            throw new CancellationException("the training was interrupted");
        }
    }
}
