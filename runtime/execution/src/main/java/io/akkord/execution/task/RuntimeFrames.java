package io.akkord.execution.task;

import io.akkord.api.internal.TaskLocals;
import io.akkord.execution.operation.ResolvedOperation;

/** Knows which frames at the bottom of a stack trace are the runtime's and not the user's. */
final class RuntimeFrames {

    private static final String ENTRY = ResolvedOperation.class.getName();

    private static final String LIBRARY_ENTRY = ResolvedOperation.class.getPackageName() + ".LibraryCodec";

    private static final String FIBER_ENTRY = TaskLocals.class.getName();

    private RuntimeFrames() {}

    /** How many frames from the top are above the runtime's call of the user's function; all if it is not among them. */
    static int userEnd(StackTraceElement[] frames) {
        // Below a fiber lie the frames of whichever task or caller has lent its thread.
        int bottom = 0;
        while (bottom < frames.length && !frames[bottom].getClassName().equals(FIBER_ENTRY)) {
            bottom++;
        }
        int entry = bottom - 1;
        while (entry >= 0 && !frames[entry].getClassName().equals(ENTRY)) {
            entry--;
        }
        int end = entry;
        while (end > 0 && onlyCalls(frames[end - 1].getClassName())) {
            end--;
        }
        return end <= 0 ? bottom : end;
    }

    private static boolean onlyCalls(String className) {
        return className.startsWith("java.lang.invoke.") || className.equals(LIBRARY_ENTRY);
    }
}
