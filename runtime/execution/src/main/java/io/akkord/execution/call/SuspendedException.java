package io.akkord.execution.call;

import io.akkord.core.graph.CallId;
import io.akkord.core.message.ToSupervisor;
import io.akkord.core.worker.state.BodyWait;

/** Ends the run of a slot whose body waits for a call. No code of the user's sees it. */
public final class SuspendedException extends Exception {

    private static final long serialVersionUID = 1L;

    private final transient CallId call;
    private final transient ToSupervisor question;
    private final transient CallingBody body;

    SuspendedException(CallId call, ToSupervisor question, CallingBody body) {
        super("the body waits for other tasks", null, false, false);
        this.call = call;
        this.question = question;
        this.body = body;
    }

    /** @param ranNanos how long the body has had a slot in this try */
    public BodyWait after(long ranNanos) {
        return new BodyWait(call, question, body, ranNanos);
    }
}
