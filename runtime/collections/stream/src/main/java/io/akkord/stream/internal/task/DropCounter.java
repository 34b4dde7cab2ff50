package io.akkord.stream.internal.task;

import io.akkord.api.internal.Redaction;
import io.akkord.stream.internal.Outages;
import io.akkord.stream.internal.SkipIds;
import io.akkord.stream.internal.store.StateAccessException;
import io.akkord.stream.value.SetAside;
import io.akkord.stream.value.StreamException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** Decides what becomes of the late and poison records of one task. */
final class DropCounter {
    private final Routing routing;
    private final List<SetAside> kept = new ArrayList<>();
    private final List<String> losses = new ArrayList<>();
    private long late;
    private long poison;
    private String example = "";

    DropCounter(Routing routing) {
        this.routing = routing;
    }

    /** Throws unless the stream drops late records, or an operator has skipped this one. */
    void late(Origin origin, Supplier<String> reason) {
        if (!routing.time().dropsLate(routing.keepsDropped())
                && !routing.skipIds().contains(origin.skipId())) {
            throw new StreamException(
                    "a record is late, in " + Origin.example(origin.describe(SetAside.Kind.LATE, reason.get()))
                            + "; start the stream again with StreamOptions.droppingLate() or withDeadLetterSink, or rewind it with a"
                            + " larger withMaxOutOfOrderness" + skipAdvice(origin));
        }
        late++;
        if (routing.keepsDropped() || example.isEmpty()) {
            note(origin.describe(SetAside.Kind.LATE, reason.get()));
        }
    }

    /** Throws unless the record is to blame and the stream skips such records, or an operator has skipped this one. */
    void poison(Origin origin, Exception failure) throws IOException {
        poison(origin, failure, Outages.isOfNetwork(failure));
    }

    /** @param mayPass whether the surroundings may be to blame, so that the task is tried again */
    void poison(Origin origin, Exception failure, boolean mayPass) throws IOException {
        if (failure instanceof StreamException own) {
            throw own;
        }
        if (Outages.isInterruption(failure)) {
            throw new StreamException("the task was interrupted", failure);
        }
        SetAside record = origin.describe(SetAside.Kind.POISON, Redaction.credentials(failure.toString()));
        if (failure instanceof StateAccessException) {
            throw new IOException(Origin.place(record) + ": " + failure, failure);
        }
        if (routing.skipIds().isEmpty() || !routing.skipIds().contains(origin.skipId())) {
            if (mayPass) {
                throw new IOException(Origin.place(record) + ": " + failure + skipAdvice(origin), failure);
            }
            if (!routing.skipsPoison()) {
                throw new StreamException(
                        Origin.quote(record)
                                + "; start the stream again with corrected code, or with StreamOptions.skippingPoison()"
                                + skipAdvice(origin),
                        failure);
            }
        }
        poison++;
        note(record);
    }

    private static String skipAdvice(Origin origin) {
        return SkipIds.advice("only this record", origin.skipId());
    }

    void lost(String description) {
        losses.add(description);
    }

    private void note(SetAside record) {
        if (example.isEmpty()) {
            example = Origin.example(record);
        }
        if (routing.keepsDropped()) {
            kept.add(record);
        }
    }

    Dropped total() {
        return new Dropped(late, poison, example, kept, losses);
    }
}
