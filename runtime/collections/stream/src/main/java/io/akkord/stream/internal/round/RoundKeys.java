package io.akkord.stream.internal.round;

/** The keys of a round's tasks by which later rounds and programs read what it has recorded. Those with a dash take a step's number. */
final class RoundKeys {
    /** An older client expects another value under this key, so it fails instead of starting the stream a second time. */
    static final String ORIGIN = "origin";

    static final String JOB = "job";
    static final String RESCALED = "rescaled";
    static final String PLAN = "batch-";
    static final String INTAKE = "intake-";
    static final String COMMIT = "commit-";
    static final String WRITE = "sink-";
    static final String OUTPUT = "output-";

    /** It is followed by the name of an output, a dash and the number of the delivery. */
    static final String DELIVERY = "delivery";

    static final String CHECKPOINT = "checkpoint";
    static final String OFFSETS = "offsets";

    /** The key of the last task of an idle round. */
    static final String WAKE = "wake";

    /** The key of the last task of a round that plans no batch. */
    static final String PREPARED = "prepared";

    static final String NEXT = "next";

    private RoundKeys() {}
}
