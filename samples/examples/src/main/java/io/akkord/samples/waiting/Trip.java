package io.akkord.samples.waiting;

import io.akkord.api.Saga;
import io.akkord.api.Session;
import io.akkord.api.Step;
import io.akkord.api.Task;
import io.akkord.api.Workflow;
import io.akkord.samples.letters.Letters;
import java.io.IOException;
import java.time.Duration;

/** A saga: a booked room is released if the payment is refused, does not come within three days, or the trip is cancelled. */
public final class Trip {

    private Trip() {}

    public static Task<String> of(String guest, String outbox) {
        return Task.call(Trip::book, guest, outbox);
    }

    @Workflow("trip")
    static String book(String guest, String outbox) {
        return Saga.run(saga -> {
            saga.step(
                    Task.run(Trip::post, "Book a room for " + guest, outbox),
                    Task.run(Trip::post, "Release the room of " + guest, outbox));
            String outcome = Session.current()
                    .compute(Task.first(
                            Task.awaiting("paid", Long.class).map(cents -> "booked"),
                            Task.awaiting("refused", String.class).map(reason -> "refused"),
                            Task.after(Duration.ofDays(3)).map(due -> "expired")));
            if (!outcome.equals("booked")) {
                saga.undo();
            }
            return outcome;
        });
    }

    @Step("write-to-hotel")
    static void post(String letter, String outbox) throws IOException {
        Letters.post(letter, outbox);
    }
}
