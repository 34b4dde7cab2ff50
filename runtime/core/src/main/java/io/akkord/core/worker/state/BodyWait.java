package io.akkord.core.worker.state;

import io.akkord.core.graph.CallId;
import io.akkord.core.message.ToSupervisor;
import io.akkord.core.message.ToWorker;
import org.jspecify.annotations.Nullable;

/** The last wait of a body for what it has called for. Its row misses the answer as it would miss an input. */
public final class BodyWait {

    /** What the worker's shell keeps of a body that has begun and has no slot. */
    public interface Suspended {

        /** No slot will go on with it. Does not block. */
        void abandon();
    }

    /** The id that the answer has. */
    public final CallId call;

    /** What is said to the supervisor until it answers. */
    public final ToSupervisor question;

    public final Suspended body;
    /** How long the body has had a slot in this try. */
    public final long ranNanos;

    /** Null until the supervisor has answered. */
    public ToWorker.@Nullable Answer answer;

    public BodyWait(CallId call, ToSupervisor question, Suspended body, long ranNanos) {
        this.call = call;
        this.question = question;
        this.body = body;
        this.ranNanos = ranNanos;
    }
}
