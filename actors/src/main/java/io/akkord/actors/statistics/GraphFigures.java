package io.akkord.actors.statistics;

import io.akkord.core.scaling.Demand;
import io.akkord.core.supervisor.dispatch.WorkSurvey;
import java.util.List;

/** A graph that is under way. */
public record GraphFigures(String state, WorkSurvey tasks) {
    public static final List<String> STATES = List.of("SUBMITTING", "RUNNING", "IDLE");

    public Demand demand() {
        return tasks.demand();
    }
}
