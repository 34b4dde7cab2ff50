package io.akkord.stream.internal.round;

import io.akkord.api.RetryPolicy;
import java.io.IOException;
import java.nio.file.AccessDeniedException;

/** How often the tasks of a stream are tried. */
public final class Retries {

    /** These tries last for hours. The stream then fails with the cause, and can be resumed. */
    public static final RetryPolicy PATIENTLY = RetryPolicy.tries(1_000);

    /** An outage makes a stream wait, however long it lasts. */
    public static final RetryPolicy OUTSIDE =
            RetryPolicy.tries(Integer.MAX_VALUE).on(IOException.class).except(AccessDeniedException.class);

    private Retries() {}
}
