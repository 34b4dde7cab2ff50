package io.akkord.simulation.check;

/** What must hold in every simulated run, whatever goes wrong around it. */
public enum Invariant {
    /** A task is in one state at a time, and the state's flags fit each other. */
    ONE_STATE,
    /** A body reads only results that are in its worker's store. */
    RESULT_IS_HELD,
    /** A body reads the right results, and what is recorded of a result is right. */
    RESULT_IS_RIGHT,
    /** A body runs what was submitted: its operation, inputs, literals and options. */
    TASK_IS_WHOLE,
    /** What is counted along the way equals a recount. */
    COUNTS_ARE_RIGHT,
    /** Replay of the journal, and a snapshot of it, give the live state byte for byte. */
    REPLAY_EQUALS_LIVE,
    /** No worker in another process and no client is told of anything before the journal holds it. */
    COMMITTED_BEFORE_TOLD,
    /** No client, no impure task and no other graph sees an event that is held back from the journal, or what follows from it. */
    HELD_IS_UNSEEN,
    /** Every prefix of the journal is closed under dependencies. */
    PREFIX_IS_CLOSED,
    /** A task is recorded once, under the epoch and attempt that follow the ones before. */
    RECORDED_ONCE,
    /** Whatever is dispatched has inputs that are recorded or dispatched, so that some task can always run. */
    SOME_TASK_CAN_RUN,
    /** Impure tasks run once as far as anybody can see, and never again once they are recorded. */
    IMPURE_IS_ONCE,
    /** An effect is dispatched only when everything that it reads is durable. */
    EFFECT_WAITS,
    /** What a task submits is recorded before its end. */
    SUBMITTED_BEFORE_END,
    /** What only another attempt has computed does not begin once the task is recorded. */
    CALLS_END_WITH_CALLER,
    /** What a worker gives back has not begun there. */
    STARTED_STAYS,
    /** A lost worker was executing only what had begun there. */
    BLAME_IS_RIGHT,
    /** A body runs with the code that the graph was submitted with, or that somebody accepted. */
    CODE_IS_ACCEPTED,
    /** A step of a workflow has one effect token, whatever crashes or is deployed. */
    ONE_TOKEN,

    /** An acknowledged signal is delivered, or is still in the graph at its end. */
    NO_SIGNAL_IS_LOST,

    /** A signal is recorded once however often it is sent, and is delivered by at most one wait, which is of its name and type. */
    SIGNAL_IS_ONCE,

    /** A timer, a time limit or a pause before a retry is set once, and does not end early. */
    TIME_IS_KEPT,

    /** A task fails no more often than its retry policy allows. */
    TRIES_ARE_KEPT,

    /** Each time of a schedule is due at most once, and its run is submitted before the next one is due. */
    RUN_IS_ONCE,

    /** A choice takes an input that has ended, or recovers from one that has failed, and does so at once. */
    CHOICE_IS_RIGHT,
    /** A clean-up begins only when the effects of its part have ended, and none of them begins after it. */
    CLEAN_UP_IS_LAST,
    /** A cancelled part is cleaned up before its graph ends, and a cancelled method that has had an effect is told so, once. */
    CLEAN_UP_IS_DONE,
    /** Every try of a method gets the same answer to a call, and the same times and random numbers. */
    ANSWER_IS_KEPT,
    /** What a method does to another graph is carried out, and under one idempotency key. */
    ACTION_IS_ONCE,
    /** An exposed value never goes back to an earlier one, and the last one is recorded before its task's end. */
    EXPOSED_IS_LATEST,
    /** A name stays taken when its history is pruned, and the history of a failed graph is kept for a retry. */
    NAME_PROTECTS,
    /** Retention never deletes a graph that has not ended. */
    UNFINISHED_IS_KEPT,
    /** A passivated graph runs again by the time that it is due, or soon after its coordinator has recovered. */
    WOKEN_IN_TIME,
    /** Only what must fail fails, and what it does not reach is done. */
    NO_TASK_IS_LOST,
    /** That workers leave when they may costs no result and no second run. */
    LEAVING_IS_FREE,
    /** The graph ends in time. */
    GRAPH_ENDS,
    /** It ends as it must, with outputs that are durable and right. */
    OUTCOME_IS_RIGHT,
    /** Workers hold what the truth says, only what is needed, and nothing after the end. */
    NOTHING_IS_LEFT,
    /** No worker runs more than it has slots and resources for. */
    SLOTS_ARE_KEPT,
    /** The running tasks of an owner stay within its quota of slots. */
    QUOTA_IS_KEPT,
    /** No slot idles for more than a second while a ready task could use it, except around a fault, for a quota or a reservation, or by the user's choice of placement. */
    NO_SLOT_IDLES,
    /** A graph with a ready task is not passed over for a minute beyond its fair share by all workers that could run that task. */
    NO_GRAPH_STARVES,
    /** All coordinators that serve are members of one cluster, and none is removed while it may still serve. */
    ONE_CLUSTER,
    /** A fault costs only the coordinator that it strikes, an outage of the database costs none, and all return afterwards. */
    HEALTHY_COORDINATORS_SERVE,
    /** The core throws nothing and is only told what can be. */
    NO_ERROR
}
