package io.akkord.bag.plan;

/** How the records of a bag come about. How many partitions there are is known only when its files have been listed. */
public interface Plan<T> {
    /** Called by {@link Planner#layOut}, which does so once for each action. */
    Layout<T> layOut(Planner planner);
}
