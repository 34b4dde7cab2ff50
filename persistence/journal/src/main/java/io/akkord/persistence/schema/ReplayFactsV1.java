package io.akkord.persistence.schema;

import io.akkord.core.supervisor.event.GraphEvent;
import java.util.List;

/** Version 1 of the facts about replays, retries and undelivered signals. Never change a field here: add a version beside it. */
final class ReplayFactsV1 {

    private ReplayFactsV1() {}

    static void addTo(SchemaTable<GraphEvent> all) {
        all.writes(1, GraphEvent.CallLimited.class, CallLimited.class, CallLimited::of, CallLimited::event);
        all.writes(1, GraphEvent.CallSuspended.class, CallSuspended.class, CallSuspended::of, CallSuspended::event);
        all.writes(1, GraphEvent.CallAbandoned.class, CallAbandoned.class, CallAbandoned::of, CallAbandoned::event);
        all.writes(1, GraphEvent.CallEquated.class, CallEquated.class, CallEquated::of, CallEquated::event);
        all.writes(1, GraphEvent.WorkflowReset.class, WorkflowReset.class, WorkflowReset::of, WorkflowReset::event);
        all.writes(1, GraphEvent.RetryScheduled.class, RetryScheduled.class, RetryScheduled::of, RetryScheduled::event);
        all.writes(
                1,
                GraphEvent.TypedSignalReceived.class,
                TypedSignalReceived.class,
                TypedSignalReceived::of,
                TypedSignalReceived::event);
        all.writes(1, GraphEvent.SignalReturned.class, SignalReturned.class, SignalReturned::of, SignalReturned::event);
    }

    record CallLimited(int call, long dueMillis) {
        static CallLimited of(GraphEvent.CallLimited e) {
            return new CallLimited(e.call(), e.dueMillis());
        }

        GraphEvent.CallLimited event() {
            return new GraphEvent.CallLimited(call, dueMillis);
        }
    }

    record CallSuspended(int call, boolean suspended) {
        static CallSuspended of(GraphEvent.CallSuspended e) {
            return new CallSuspended(e.call(), e.suspended());
        }

        GraphEvent.CallSuspended event() {
            return new GraphEvent.CallSuspended(call, suspended);
        }
    }

    record CallAbandoned(int call, String by, long wallMillis) {
        static CallAbandoned of(GraphEvent.CallAbandoned e) {
            return new CallAbandoned(e.call(), e.by(), e.wallMillis());
        }

        GraphEvent.CallAbandoned event() {
            return new GraphEvent.CallAbandoned(call, by, wallMillis);
        }
    }

    record CallEquated(int call, long shape, String by, long wallMillis) {
        static CallEquated of(GraphEvent.CallEquated e) {
            return new CallEquated(e.call(), e.shape(), e.by(), e.wallMillis());
        }

        GraphEvent.CallEquated event() {
            return new GraphEvent.CallEquated(call, shape, by, wallMillis);
        }
    }

    record WorkflowReset(int call, long request, String by, long wallMillis) {
        static WorkflowReset of(GraphEvent.WorkflowReset e) {
            return new WorkflowReset(e.call(), e.request(), e.by(), e.wallMillis());
        }

        GraphEvent.WorkflowReset event() {
            return new GraphEvent.WorkflowReset(call, request, by, wallMillis);
        }
    }

    record RetryScheduled(int task, int attempt, int worker, int tries, TaskFactsV1.Cause failure, long dueMillis) {
        static RetryScheduled of(GraphEvent.RetryScheduled e) {
            return new RetryScheduled(
                    e.task(), e.attempt(), e.worker(), e.tries(), TaskFactsV1.Cause.of(e.failure()), e.dueMillis());
        }

        GraphEvent.RetryScheduled event() {
            return new GraphEvent.RetryScheduled(task, attempt, worker, tries, failure.failure(), dueMillis);
        }
    }

    record TypedSignalReceived(WaitFactsV1.SignalReceived signal, List<String> types) {
        static TypedSignalReceived of(GraphEvent.TypedSignalReceived e) {
            return new TypedSignalReceived(WaitFactsV1.SignalReceived.of(e.signal()), e.types());
        }

        GraphEvent.TypedSignalReceived event() {
            return new GraphEvent.TypedSignalReceived(signal.event(), types);
        }
    }

    record SignalReturned(int task) {
        static SignalReturned of(GraphEvent.SignalReturned e) {
            return new SignalReturned(e.task());
        }

        GraphEvent.SignalReturned event() {
            return new GraphEvent.SignalReturned(task);
        }
    }
}
