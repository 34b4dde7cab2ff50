package io.akkord.stream.internal.round;

/** The keys of a round's tasks by which later rounds and programs read what it has recorded. Those with a dash take a step's number. */
public final class RoundKeys {

    public static final String ORIGIN = "origin";

    public static final String JOB = "job";
    public static final String RESCALED = "rescaled";
    public static final String PLAN = "batch-";
    public static final String INTAKE = "intake-";
    public static final String COMMIT = "commit-";
    public static final String WRITE = "sink-";
    public static final String OUTPUT = "output-";

    /** It is followed by the name of an output, a dash and the number of the delivery. */
    public static final String DELIVERY = "delivery";

    public static final String CHECKPOINT = "checkpoint";
    public static final String OFFSETS = "offsets";

    /** The key of the last task of an idle round. */
    public static final String WAKE = "wake";

    /** The key of the last task of a round that plans no batch. */
    public static final String PREPARED = "prepared";

    public static final String NEXT = "next";

    private RoundKeys() {}
}
