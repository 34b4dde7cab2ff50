package io.akkord.core.supervisor;

/** How far a graph depends on the allocator. */
public enum Rationing {
    /** The graph dispatches without grants. */
    NONE,
    /** It needs grants, and one covers several tasks that any graph has shown to be short. */
    CONTENDED,
    /** Only its hints and its own run times can show that, because a wrong guess would fill the reserved slots of another pool. */
    BESIDE_RESERVE,
    /** Each task and each step needs a grant of its own. */
    QUOTA
}
