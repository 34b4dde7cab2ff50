package io.akkord.core.load;

import java.util.Map;

/** The load of a worker as it knows it, by the registrations under which its graphs are linked. */
public record LoadByCoordinator(Map<Long, Load> byRegistration, GraphOrdering ordering) {
    public static final LoadByCoordinator NONE = new LoadByCoordinator(Map.of());

    /** Stands for the load that no supervisor counts, such as a cancelled task that is still running. */
    public static final long NOBODY = 0;

    public LoadByCoordinator(Map<Long, Load> byRegistration) {
        this(byRegistration, GraphOrdering.FAIR_SHARE);
    }

    public LoadReport reportTo(long registration) {
        return new LoadReport(
                unknownTo(registration),
                byRegistration.getOrDefault(NOBODY, Load.NONE).parts().stream()
                        .mapToInt(part -> part.count() * part.footprint().slots())
                        .sum(),
                ordering);
    }

    /** Returns the load that one coordinator cannot know by itself. */
    public Load unknownTo(long registration) {
        return byRegistration.entrySet().stream()
                .filter(entry -> entry.getKey() != registration)
                .map(Map.Entry::getValue)
                .reduce(Load.NONE, Load::plus);
    }
}
