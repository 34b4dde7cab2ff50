package io.akkord.core.supervisor;

import java.util.Optional;

/** What a client is told that has sent the last part of a submission or an extension. */
public sealed interface SubmissionReply {

    /** The graph has it, or had it already. */
    record Taken() implements SubmissionReply {}

    /** Something else is needed first: the part with this index, and those behind it. */
    record Wanted(int part) implements SubmissionReply {}

    /** It cannot be taken; nothing has changed. */
    record Refused(String why) implements SubmissionReply {}

    SubmissionReply TAKEN = new Taken();

    static SubmissionReply of(Optional<String> refusal) {
        return refusal.<SubmissionReply>map(Refused::new).orElse(TAKEN);
    }
}
