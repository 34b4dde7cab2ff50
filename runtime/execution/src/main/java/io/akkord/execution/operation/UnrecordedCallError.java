package io.akkord.execution.operation;

/**
 * A workflow method is about to use a shared object, which a replay would do again. Like a missing method, this is a fault of the deployed code, so
 * an open workflow waits for corrected code, and neither its handlers nor its sagas take it for the failure of a step.
 */
public final class UnrecordedCallError extends LinkageError {
    private static final long serialVersionUID = 1L;

    static final String SHARED_OBJECTS =
            "Locks, variables, queues and events are not recorded, so each replay would use them"
                    + " again. Use them in a @Step, and run that with Session.current().compute(Task.call(...))";

    public UnrecordedCallError() {
        super("a workflow method uses a shared object of coordination(). " + SHARED_OBJECTS);
    }
}
