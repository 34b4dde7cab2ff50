package io.akkord.cluster.console.page;

import io.akkord.api.internal.StandingGraphs;
import io.akkord.cluster.cli.output.Json;
import io.akkord.cluster.console.run.Run;
import io.akkord.core.supervisor.Summaries;
import io.akkord.core.supervisor.state.GraphView;
import java.util.Locale;
import java.util.function.BiFunction;

/** What pages ask of a graph; {@code answers.ts} has the types of the answers. Those that take {@code at} are of the moment after that event. */
enum Question {
    MOMENT(HistoryViews::moment),
    TASKS(HistoryViews::tasks),
    PHASES(HistoryViews::phases),
    TIMELINE(TimelinePicture::of),
    LOAD(Measurements::load),
    EVENTS(Events::page),
    PLAN(QueryPlan::of),
    PROFILE(Analyses::profile),
    FAILURES(Analyses::failures),
    TASK(Analyses::task),
    FORECAST(Analyses::forecast);

    private final BiFunction<Run, Query, Json> answer;

    Question(BiFunction<Run, Query, Json> answer) {
        this.answer = answer;
    }

    Json answer(Run run, Query query) {
        return answer.apply(run, query);
    }

    boolean needsMeasurements() {
        return this == TIMELINE || this == LOAD || this == PLAN;
    }

    String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The event that a question is about; by default the last. */
    static long at(Run run, Query query) {
        long last = run.history().lastEvent();
        return query.number("at", last, run.history().firstEvent(), last);
    }

    /** Which events there are, and what holds at all of them. */
    static Json extent(Run run) {
        GraphView state = run.history().state();
        Json json = Json.object()
                .put("graph", run.id().value())
                .put("first", run.history().firstEvent())
                .put("last", run.history().lastEvent())
                .put("submittedMillis", state.submittedMillis())
                .put("stream", StandingGraphs.streamOf(run.id().value()));
        Summaries.provenance(state)
                .ifPresent(from -> json.put("owner", from.owner()).put("program", from.program()));
        state.graph().program().query().ifPresent(label -> json.put("query", Search.json(label)));
        return json;
    }
}
