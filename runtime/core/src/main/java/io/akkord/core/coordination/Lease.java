package io.akkord.core.coordination;

import io.akkord.core.coordination.CoordinationEvent.AskAnswered;
import io.akkord.core.coordination.CoordinationEvent.LeaseBegun;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** What the arbiter knows of one owner: the recorded answers, and what it has heard in this life. */
final class Lease {

    final String owner;
    final long number;
    final Map<Long, AskAnswered> answers = new TreeMap<>();

    /** Of the last request that led to a fact. */
    long recordedVersion;

    /** The latest under this lease; null if none came in this life. */
    @Nullable
    Request request;

    long heardMillis;

    /** When the owner sent what was heard last, by its own clock. */
    long sentNanos;

    Lease(LeaseBegun begun) {
        this.owner = begun.owner();
        this.number = begun.lease();
        this.recordedVersion = begun.version();
    }

    long version() {
        return request == null ? recordedVersion : request.version();
    }

    List<Request.Entry> entries() {
        return request == null ? List.of() : request.entries();
    }
}
