package io.akkord.cluster.console.page;

import io.akkord.api.GraphNotFoundException;
import io.akkord.api.internal.Redaction;
import io.akkord.cluster.cli.graph.ExplanationJson;
import io.akkord.cluster.cli.graph.FailuresCommand;
import io.akkord.cluster.cli.graph.ProfileView;
import io.akkord.cluster.cli.output.Json;
import io.akkord.cluster.cli.simulate.WhatIf;
import io.akkord.cluster.console.run.Run;
import io.akkord.core.explain.Explainer;
import io.akkord.core.explain.Explanation;
import io.akkord.core.explain.FailureAnalysis;
import io.akkord.core.explain.FailureReport;
import io.akkord.core.explain.GraphProfile;
import io.akkord.core.explain.Profiler;
import io.akkord.core.history.Shape;
import io.akkord.core.history.Speedups;
import io.akkord.core.message.Failure;
import io.akkord.core.supervisor.SchedulerSettings;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.simulation.recorded.RecordedRun;
import io.akkord.simulation.recorded.RunRecorder;
import io.akkord.simulation.workload.WorkloadException;
import java.util.List;
import java.util.stream.IntStream;

/** Answers that are those of commands, made by their code from the events up to a moment. */
final class Analyses {

    static final int CAUSES_A_PAGE = 50;

    private static final int SPEEDUPS = 8;
    private static final int MOST_SIMULATED = 100_000;
    private static final int MOST_WORKERS = 1_000;
    private static final int MOST_MEGABITS = 1_000_000;

    private Analyses() {}

    /** As {@code akkord explain GRAPH --json}, with what the slowest operations could gain. */
    static Json profile(Run run, Query query) {
        long at = Question.at(run, query);
        GraphProfile profile = run.replay(at, new Profiler()).profile(run.id());
        Speedups speedups = new Speedups(run.history(), at);
        List<Shape.Group> groups = run.history().shape().groups();
        return ProfileView.json(profile)
                .put(
                        "twiceAsFast",
                        IntStream.of(speedups.slowestGroups(SPEEDUPS))
                                .mapToObj(group -> Json.object()
                                        .put("operation", groups.get(group).name())
                                        .put("pathMicros", speedups.pathMicrosWithHalfOf(group)))
                                .toList());
    }

    /** As {@code akkord simulate from-journal --json}, or why there is none. */
    static Json forecast(Run run, Query query) {
        if (run.history().graph().taskCount() > MOST_SIMULATED) {
            return refused("the graph has more than " + MOST_SIMULATED + " tasks, which takes too long for a page;"
                    + " run \"akkord simulate from-journal " + run.id() + " --workers N\"");
        }
        if (run.events(0, run.history().firstEvent()).getFirst().event() instanceof GraphEvent.ResultsCarried) {
            return refused("the first events of the graph were deleted; raise akkord.journal.keep-events");
        }
        try {
            RunRecorder recorder = new RunRecorder();
            run.replay(run.history().lastEvent(), (number, millis, event) -> recorder.accept(event, millis));
            RecordedRun recorded = recorder.run(run.id().value());
            long megabits = query.number("megabits", 0, 0, MOST_MEGABITS);
            return WhatIf.of(
                            recorded,
                            (int) query.number("workers", recorded.workers(), 1, MOST_WORKERS),
                            (int) query.number("slots", recorded.slots(), 1, MOST_WORKERS),
                            megabits == 0 ? recorded.bytesPerSecond() : megabits * 1_000_000 / Byte.SIZE,
                            recorded.options())
                    .json(run.id().value());
        } catch (WorkloadException e) {
            return refused(String.valueOf(e.getMessage()));
        }
    }

    private static Json refused(String why) {
        return Json.object().put("refused", why);
    }

    /** As {@code akkord failures --json}, with a page of the causes. */
    static Json failures(Run run, Query query) {
        FailureReport all =
                run.replay(Question.at(run, query), new FailureAnalysis()).report(run.id());
        List<FailureReport.Cause> page = all.causes().stream()
                .skip(query.number("page", 0, 0, Integer.MAX_VALUE) * CAUSES_A_PAGE)
                .limit(CAUSES_A_PAGE)
                .toList();
        return FailuresCommand.json(
                        new FailureReport(all.status(), page, all.cancelled(), all.skipped(), all.lostWorkers()))
                .put("causeCount", all.causes().size());
    }

    /** As {@code akkord explain GRAPH TASK --json}, with what the task threw last. */
    static Json task(Run run, Query query) {
        long at = Question.at(run, query);
        Explainer explainer = run.replay(at, new Explainer(query.text("task"), SchedulerSettings.USUAL));
        Explanation found = explainer
                .explanation()
                .orElseThrow(() ->
                        new GraphNotFoundException(explainer.unknown(run.id().value())));
        Json json = ExplanationJson.of(run.id().value(), found);
        run.events(0, at).forEach(stored -> {
            switch (stored.event()) {
                case GraphEvent.TaskFailed failed
                when failed.task() == found.task() -> json.put("failure", thrown(failed.failure()));
                case GraphEvent.RetryScheduled retry
                when retry.task() == found.task() -> json.put("failure", thrown(retry.failure()));
                case GraphEvent.RetryScheduled _,
                        GraphEvent.TasksDispatched _,
                        GraphEvent.TasksCompleted _,
                        GraphEvent.TasksRetracted _,
                        GraphEvent.TaskFailed _,
                        GraphEvent.OfEpoch _,
                        GraphEvent.OfSubmission _,
                        GraphEvent.OfIntervention _,
                        GraphEvent.OfResult _,
                        GraphEvent.OfWorker _,
                        GraphEvent.OfCall _,
                        GraphEvent.OfChoice _,
                        GraphEvent.OfWait _,
                        GraphEvent.OfCode _,
                        GraphEvent.OfControl _,
                        GraphEvent.OfEnd _,
                        GraphEvent.OfSchedule _,
                        GraphEvent.OfHistory _ -> {}
            }
        });
        return json;
    }

    private static Json thrown(Failure failure) {
        return Json.object()
                .put("type", failure.type())
                .put("message", Redaction.text(failure.message()))
                .put("stack", failure.frames())
                .put("causes", failure.causes().stream().map(Analyses::thrown).toList());
    }
}
