package io.akkord.table.internal.plan.syntax;

/** A query has something that the planner cannot spread over tasks. It runs as one task then. */
public final class NotDistributable extends RuntimeException {
    /** @param what such as "a recursion" */
    public NotDistributable(String what) {
        super(what);
    }

    /** Throws one if the query has this. */
    public static void when(boolean has, String what) {
        if (has) {
            throw new NotDistributable(what);
        }
    }
}
