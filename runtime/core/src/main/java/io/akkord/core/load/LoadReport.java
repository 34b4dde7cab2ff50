package io.akkord.core.load;

/**
 * What only a worker knows about its slots.
 *
 * @param load the load that does not come from the graphs of the receiving coordinator
 * @param blockedSlots the slots that no graph can use, for example because a cancelled task still runs
 * @param ordering the worker's setting, which is the default of all pools
 */
public record LoadReport(Load load, int blockedSlots, GraphOrdering ordering) {
    public static final LoadReport NONE = of(Load.NONE);

    public static LoadReport of(Load load) {
        return new LoadReport(load, 0, GraphOrdering.FAIR_SHARE);
    }
}
