package io.akkord.simulation.workflow;

import java.util.function.LongFunction;

/**
 * One statement of a simulated method.
 *
 * @param path tells it from all others
 * @param call gives its encoded call for the value that it has drawn, or for 0
 */
record Statement(Form form, String path, LongFunction<byte[]> call) {
    enum Form {
        /** Computes tasks, and goes on if they fail. */
        CAUGHT,
        /** The same, within a time limit. */
        LIMITED,
        /** As {@link #CAUGHT}, with a time or a random number as an argument. */
        DRAWN,
        /** Computes tasks, and throws their failure. */
        UNCAUGHT,
        /** Submits a named graph, which is cancelled if the method is. */
        SUBMIT,
        /** Cancels such a child. */
        CANCEL,
        /** Sends a signal to another graph. */
        SIGNAL;

        boolean isAction() {
            return compareTo(SUBMIT) >= 0;
        }
    }

    static Statement action(Form form, String path) {
        return new Statement(form, path, drawn -> Steps.action(form.name(), path));
    }
}
