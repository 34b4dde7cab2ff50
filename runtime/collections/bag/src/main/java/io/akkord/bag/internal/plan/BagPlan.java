package io.akkord.bag.internal.plan;

/** How the records of a bag come about. How many partitions there are is known only when its files have been listed. */
public interface BagPlan<T> {
    /** Called by {@link BagPlanner#layOut}, which does so once for each action. */
    OpenStage<T> layOut(BagPlanner planner);
}
