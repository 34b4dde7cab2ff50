package io.akkord.stream.internal;

import io.akkord.api.CurrentSession;
import io.akkord.api.Session;
import io.akkord.api.internal.ClusterFeature;
import io.akkord.api.internal.RuntimeSession;

/** Tells a source which forms its memos may have. */
public final class Memos {
    private Memos() {}

    /** Whether the round that this thread works for has cluster version 4, so that no node of release 0.3 gets the memo. */
    public static boolean mayHaveChecksums() {
        return !CurrentSession.isBound()
                || RuntimeSession.of(Session.current()).graphSupports(ClusterFeature.STREAM_OUTBOX);
    }
}
