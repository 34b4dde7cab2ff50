package io.akkord.actors.statistics;

import io.akkord.api.GraphStatus.State;
import io.akkord.core.admin.Condition;
import io.akkord.core.scaling.Demand;
import io.akkord.core.supervisor.WorkSurvey;
import java.util.List;
import java.util.stream.Stream;

/** The metrics of a graph that is running. */
public record GraphMetrics(State state, Condition condition, WorkSurvey tasks) {

    /** All that {@link #word} can be. */
    public static List<String> words() {
        return Stream.of(State.SUBMITTING, State.RUNNING, State.IDLE)
                .flatMap(state -> Stream.of(Condition.values()).map(condition -> condition.orElse(state)))
                .distinct()
                .toList();
    }

    /** As a listing has it. */
    public String word() {
        return condition.orElse(state);
    }

    /** More workers of the same kind are no help to a graph that is paused, or that has other code than they. */
    public Demand demand() {
        return condition == Condition.PAUSED || condition == Condition.WAITS_FOR_CODE ? Demand.NONE : tasks.demand();
    }
}
