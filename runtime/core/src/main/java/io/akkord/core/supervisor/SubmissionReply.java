package io.akkord.core.supervisor;

import io.akkord.api.Attributes;
import java.util.Optional;

/** What a client is told that has sent the last part of a submission or an extension. */
public sealed interface SubmissionReply {

    /** The graph has it, or had it already. */
    record Taken() implements SubmissionReply {}

    /** Something else is needed first: the part with this index, and those behind it. */
    record Wanted(int part) implements SubmissionReply {}

    /** It cannot be taken; nothing has changed. */
    record Refused(String why, Attributes attributes) implements SubmissionReply {
        public Refused(String why) {
            this(why, Attributes.NONE);
        }
    }

    SubmissionReply TAKEN = new Taken();

    static SubmissionReply of(Optional<String> refusal) {
        return refusal.<SubmissionReply>map(Refused::new).orElse(TAKEN);
    }
}
