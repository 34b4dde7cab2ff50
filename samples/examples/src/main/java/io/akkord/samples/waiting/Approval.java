package io.akkord.samples.waiting;

import io.akkord.api.Task;
import io.akkord.samples.letters.Letters;
import java.time.Duration;

/** An order waits a week for its approval, with a reminder each day. No process has to live that long. */
public final class Approval {

    private Approval() {}

    public static Task<String> of(String order, String outbox) {
        return onDay(1, order, outbox);
    }

    private static Task<String> onDay(int day, String order, String outbox) {
        return Task.call(Letters::post, "Please look at " + order + ", day " + day, outbox)
                .effect()
                .flatMap(posted -> Task.awaiting("approved", Boolean.class, Duration.ofDays(1)))
                .flatMap(answer -> answer.map(yes -> Task.literal(yes ? "approved" : "rejected"))
                        .orElseGet(() -> day < 7 ? onDay(day + 1, order, outbox) : Task.literal("expired")));
    }
}
