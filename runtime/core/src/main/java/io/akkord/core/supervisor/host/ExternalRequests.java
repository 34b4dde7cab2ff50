package io.akkord.core.supervisor.host;

import io.akkord.api.GraphRejectedException;
import io.akkord.api.internal.Awaited;
import io.akkord.core.await.RunIds;
import io.akkord.core.await.WaitRules;
import io.akkord.core.message.Failure;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.supervisor.GraphScheduler;
import io.akkord.core.supervisor.Instruction;
import io.akkord.core.supervisor.TaskResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Carries out the requests that one supervisor makes outside of its graph, and passes the replies to its core. */
final class ExternalRequests {

    private final GraphContext graph;
    private final GraphScheduler scheduler;
    private final ScheduleRequests schedule;
    private final SignalIntake signals;
    private final List<ResultImport> imports = new ArrayList<>();
    private long lastNanos;

    ExternalRequests(GraphContext graph, HeldReplies replies) {
        this.graph = graph;
        this.scheduler = graph.scheduler();
        this.schedule = new ScheduleRequests(graph, replies);
        this.signals = new SignalIntake(graph, replies);
        this.lastNanos = graph.nanos();
        scheduler.waits().watch(schedule);
    }

    void take(GraphCommand.OfWait request) {
        switch (request) {
            case GraphCommand.SignalPart part -> signals.take(part);
            case GraphCommand.SendSignal signal -> signals.take(signal);
            case GraphCommand.GetStored(var key, var replyTo) -> stored(key).ifPresent(replyTo::tell);
        }
        lastNanos = graph.nanos();
    }

    void take(GraphCommand.OfSchedule request) {
        schedule.take(request);
        lastNanos = graph.nanos();
    }

    /** Whether no command has come for so long, and no signal is on its way. */
    boolean isQuietFor(Duration time) {
        return graph.nanos() - lastNanos >= time.toNanos() && !signals.isStoring();
    }

    private Optional<ClientReply> stored(String key) {
        TaskResult result = scheduler.results().find(key);
        if (result instanceof TaskResult.InCheckpoint stored) {
            return Optional.of(new ClientReply.ResultStored(
                    stored.task(), scheduler.results().digest(stored.task())));
        }
        return result instanceof TaskResult.AtWorker
                ? Optional.of(new ClientReply.Refused("the result \"" + key + "\" of graph " + graph.id()
                        + " is not durable; mark its task checkpointed(), or make it an output"))
                : Optional.empty();
    }

    /** Submits a run of the schedule. */
    void submit(Instruction.SubmitRun run) {
        new RunSubmission(graph, RunIds.of(graph.id(), run.dueMillis()), run).start();
    }

    void takeResult(int task, Awaited.Result result) {
        if (result.graph().equals(graph.id())) {
            graph.<Failure>onExternalReply(failure -> scheduler.waits().failed(task, failure))
                    .accept(Failure.of(GraphRejectedException.class.getName(), WaitRules.itself(result)));
        } else {
            ResultImport request = new ResultImport(graph, task, result);
            imports.add(request);
            request.start();
        }
    }

    void eachSecond() {
        imports.removeIf(ResultImport::isOver);
        signals.eachSecond();
    }

    /**
     * The end of the graph is recorded: it holds nothing of others any more.
     *
     * @param mayResume whether it keeps the values that it was given, until it is deleted
     */
    void end(boolean mayResume) {
        imports.forEach(ResultImport::stop);
        imports.clear();
        schedule.end();
        if (!mayResume) {
            scheduler.waits().stored().forEach(graph.host().files()::release);
        }
    }
}
