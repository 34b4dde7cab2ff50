package io.akkord.samples.waiting;

import io.akkord.api.Task;
import io.akkord.api.WaitTimeoutException;
import io.akkord.samples.letters.Letters;
import java.time.Duration;

/** A saga: a booked hotel is released if the payment is refused, does not come within three days, or the trip is cancelled. */
public final class Trip {

    private Trip() {}

    public static Task<String> of(String guest, String outbox) {
        return write("Book a room for " + guest, outbox).flatMap(booked -> payment()
                .onCancel(() -> release(guest, outbox))
                .within(Duration.ofDays(3))
                .flatMap(paid ->
                        paid ? Task.literal("booked") : release(guest, outbox).map(released -> "refused"))
                .recover(WaitTimeoutException.class, late -> Task.literal("expired")));
    }

    private static Task<Boolean> payment() {
        return Task.first(
                Task.awaiting("paid", Long.class).map(cents -> true),
                Task.awaiting("refused", String.class).map(reason -> false));
    }

    private static Task<String> release(String guest, String outbox) {
        return write("Release the room of " + guest, outbox);
    }

    private static Task<String> write(String letter, String outbox) {
        return Task.call(Letters::post, letter, outbox).effect();
    }
}
