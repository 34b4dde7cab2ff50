package io.akkord.core.access;

import java.util.Locale;

/** What a client asks of a cluster, as far as rights tell it apart. */
public enum Action {
    VIEW(Right.VIEWER, "view graphs and nodes"),
    READ_JOURNAL(Right.VIEWER, "read the journal"),
    COORDINATE(Right.SUBMITTER, "use locks and shared values"),
    CONVERT_SIGNAL(Right.SUBMITTER, "send signals"),
    SEND_CODE(Right.SUBMITTER, "send code"),
    SUBMIT(Right.SUBMITTER, "submit"),
    EXTEND(Right.SUBMITTER, "add to"),
    SCHEDULE(Right.SUBMITTER, "schedule"),
    TRIGGER(Right.SUBMITTER, "trigger"),
    BACKFILL(Right.SUBMITTER, "backfill"),
    SIGNAL(Right.SUBMITTER, "signal"),
    CANCEL(Right.SUBMITTER, "cancel"),
    CANCEL_TASK(Right.SUBMITTER, "cancel a task of"),
    RETRY_TASK(Right.SUBMITTER, "retry a task of"),
    RESET(Right.SUBMITTER, "reset"),
    PAUSE(Right.SUBMITTER, "pause"),
    RESUME(Right.SUBMITTER, "resume"),
    REASSIGN(Right.SUBMITTER, "reassign"),
    ACCEPT_CODE(Right.SUBMITTER, "accept changed code for"),
    RESOLVE_DIVERGENCE(Right.SUBMITTER, "resolve a divergence of"),
    DECLARE_LOST(Right.SUBMITTER, "declare the loss of results of"),
    DELETE(Right.SUBMITTER, "delete"),
    DRAIN(Right.OPERATOR, "drain"),

    ACT_AS_NODE(Right.OPERATOR, "act as a node toward");

    private final Right needs;
    private final String verb;

    Action(Right needs, String verb) {
        this.needs = needs;
        this.verb = verb;
    }

    Right needs() {
        return needs;
    }

    /** With its object, as in "cancel nightly". */
    String phrase(String target) {
        return compareTo(SUBMIT) < 0 ? verb : verb + " " + target;
    }

    /** Whether its target is a graph, which a submitter must own. */
    boolean changesGraph() {
        return compareTo(SUBMIT) >= 0 && compareTo(DELETE) <= 0;
    }

    /** Whether the audit trail has it also when it is allowed. The others come many times a second. */
    public boolean isAudited() {
        return this != VIEW && this != COORDINATE && this != CONVERT_SIGNAL && this != EXTEND && this != CANCEL_TASK;
    }

    /** As the audit trail writes it. */
    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
