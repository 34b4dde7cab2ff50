package io.akkord.samples.waiting;

import io.akkord.api.Session;
import io.akkord.api.Step;
import io.akkord.api.Task;
import io.akkord.api.Workflow;
import io.akkord.samples.letters.Letters;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/** An order waits a week for its approval, with a reminder each day. No process has to live that long. */
public final class Approval {

    private Approval() {}

    public static Task<String> of(String order, String outbox) {
        return Task.call(Approval::run, order, outbox);
    }

    @Workflow("approval")
    static String run(String order, String outbox) {
        Session session = Session.current();
        for (int day = 1; day <= 7; day++) {
            session.compute(Task.run(Approval::remind, order, day, outbox));
            Optional<Boolean> answer = session.compute(Task.awaiting("approved", Boolean.class, Duration.ofDays(1)));
            if (answer.isPresent()) {
                return answer.get() ? "approved" : "rejected";
            }
        }
        return "expired";
    }

    @Step("remind")
    static void remind(String order, int day, String outbox) throws IOException {
        Letters.post("Please look at " + order + ", day " + day, outbox);
    }
}
