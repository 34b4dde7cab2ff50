package io.akkord.stream.internal.plan;

import io.akkord.stream.connect.Sink;
import io.akkord.stream.value.SetAside;
import java.util.Optional;

/**
 * The options of a stream, as {@code StreamOptions} describes them. Times are milliseconds.
 *
 * @param ends whether it ends with the records that are there
 */
public record Rules(
        int lanes,
        long everyMillis,
        long latenessMillis,
        long idleMillis,
        long aheadMillis,
        boolean ends,
        boolean skipsPoison,
        Optional<Sink<? super SetAside>> aside) {}
