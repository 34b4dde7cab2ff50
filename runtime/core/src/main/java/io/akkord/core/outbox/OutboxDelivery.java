package io.akkord.core.outbox;

import io.akkord.api.Attributes;
import io.akkord.core.attribute.AttributeKeys;
import io.akkord.core.protocol.ClientReply;
import java.time.Duration;

/** The outcome of one try to deliver a request. Only a lasting refusal by its graph ends the tries. */
public record OutboxDelivery(Outcome outcome, String problem) {

    public static final OutboxDelivery UNANSWERED = new OutboxDelivery(Outcome.POSTPONED, "its graph has not answered");

    /** Returns the reply of a supervisor whose timeline is not that of the claim. One of the two is about to be renewed. */
    public static ClientReply inAnotherTimeline() {
        return new ClientReply.Refused(
                "the journal's database was restarted or replaced during the delivery",
                Attributes.NONE.with(AttributeKeys.TEMPORARY, true));
    }

    public enum Outcome {
        DELIVERED,
        POSTPONED,
        REFUSED
    }

    /** Judges the reply to the last part of a request. */
    public static OutboxDelivery of(ClientReply reply) {
        switch (reply) {
            case ClientReply.Accepted(var status) -> {
                return status.epoch() == 0
                        ? new OutboxDelivery(Outcome.REFUSED, "there is no graph with this name")
                        : new OutboxDelivery(Outcome.DELIVERED, "");
            }
            case ClientReply.Refused(var message, var attributes) -> {
                boolean mayPass = attributes.get(AttributeKeys.TEMPORARY).orElse(false)
                        || attributes.get(AttributeKeys.MIXED_PARTS).orElse(false);
                return new OutboxDelivery(mayPass ? Outcome.POSTPONED : Outcome.REFUSED, message);
            }
            case ClientReply.PartTaken _,
                    ClientReply.Status _,
                    ClientReply.Deleted _,
                    ClientReply.Damaged _,
                    ClientReply.OfResult _,
                    ClientReply.Report _,
                    ClientReply.OfCluster _,
                    ClientReply.OfOutbox _ -> {}
        }
        return reply instanceof ClientReply.Damaged damaged
                ? new OutboxDelivery(Outcome.POSTPONED, damaged.message())
                : UNANSWERED;
    }

    /** Whether a graph would give this reply while its start is still in the outbox. */
    public static boolean mayPrecedeStart(ClientReply reply) {
        return switch (reply) {
            case ClientReply.ResultMissing _ -> true;
            case ClientReply.Status(var status) -> status.epoch() == 0;
            case ClientReply.Accepted(var status) -> status.epoch() == 0;
            case ClientReply.ResultInline _,
                    ClientReply.ResultAt _,
                    ClientReply.ResultStored _,
                    ClientReply.ResultFailed _,
                    ClientReply.ResultCancelled _,
                    ClientReply.PartTaken _,
                    ClientReply.Refused _,
                    ClientReply.Deleted _,
                    ClientReply.Damaged _,
                    ClientReply.Report _,
                    ClientReply.OfCluster _,
                    ClientReply.OfOutbox _ -> false;
        };
    }

    /** Returns the pause before the next look for a commit or a delivery that has been expected for so long. */
    public static Duration pauseAfter(long nanos) {
        return Duration.ofMillis(Math.min(5_000, Math.max(10, nanos / 4_000_000)));
    }
}
