package io.akkord.actors.errand;

import akka.actor.typed.ActorRef;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.javadsl.ActorContext;
import io.akkord.actors.serialization.Replies;
import io.akkord.api.Awaited;
import io.akkord.api.GraphId;
import io.akkord.api.GraphRejectedException;
import io.akkord.api.Schedule;
import io.akkord.core.await.Given;
import io.akkord.core.await.WaitRules;
import io.akkord.core.message.Failure;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.supervisor.GraphScheduler;
import io.akkord.core.supervisor.decision.Instruction;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.status.TaskResult;
import io.akkord.execution.checkpoint.GivenValues;
import io.akkord.execution.clock.AwakeClock;
import io.akkord.execution.trace.GraphSpans;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Carries out the requests that one supervisor makes outside of its graph, and passes the replies to its core. */
public final class ExternalRequests {

    private final ActorContext<?> context;
    private final GraphScheduler scheduler;
    private final SupervisorPort supervisor;
    private final CheckpointOperations chores;
    private final GivenValues values;
    private final SignalIntake signals;
    private long lastNanos = AwakeClock.nanoTime();
    private final List<ActorRef<Object>> taking = new ArrayList<>();

    public ExternalRequests(
            ActorContext<?> context,
            GraphScheduler scheduler,
            SupervisorPort supervisor,
            CheckpointOperations chores,
            GraphId id) {
        this.context = context;
        this.scheduler = scheduler;
        this.supervisor = supervisor;
        this.chores = chores;
        this.values = new GivenValues(chores.store(), id);
        this.signals = new SignalIntake(scheduler, supervisor, values, work -> context.getSystem()
                .dispatchers()
                .lookup(DispatcherSelector.fromConfig(chores.dispatcher()))
                .execute(work));
    }

    /** Takes a command; false if it is none of these. */
    public boolean take(GraphCommand command) {
        if (command instanceof GraphCommand.SignalPart part) {
            signals.take(part);
        } else if (command instanceof GraphCommand.SendSignal signal) {
            signals.take(signal);
        } else if (command instanceof GraphCommand.SetSchedule set) {
            supervisor.answer(schedule(set), set.replyTo());
        } else if (command instanceof GraphCommand.GetStored get) {
            stored(get.key()).ifPresent(get.replyTo()::tell);
        } else {
            return false;
        }
        lastNanos = AwakeClock.nanoTime();
        return true;
    }

    /** Whether no command has come for so long, and no signal is on its way. */
    public boolean isQuietFor(Duration time) {
        return AwakeClock.isOver(time, lastNanos) && !signals.isStoring();
    }

    private Optional<String> schedule(GraphCommand.SetSchedule set) {
        try {
            Schedule times = new Schedule(set.cron(), ZoneId.of(set.zone()));
            return scheduler.runs().set(new GraphEvent.ScheduleSet(times, set.run(), System.currentTimeMillis()));
        } catch (IllegalArgumentException | DateTimeException unknown) {
            return Optional.of("the coordinator cannot read the schedule: " + unknown.getMessage());
        }
    }

    private Optional<ClientReply> stored(String key) {
        TaskResult result = scheduler.results().find(key);
        if (result instanceof TaskResult.InCheckpoint stored) {
            return Optional.of(new ClientReply.ResultStored(
                    stored.task(), scheduler.results().digest(stored.task())));
        }
        return result instanceof TaskResult.AtWorker
                ? Optional.of(new ClientReply.Refused("the result \"" + key + "\" of graph " + values.graph()
                        + " is not durable; mark its task checkpointed(), or make it an output"))
                : Optional.empty();
    }

    /** Carries out an instruction, if it is one of these. */
    public void carryOut(Instruction instruction) {
        if (instruction instanceof Instruction.TakeResult take) {
            takeResult(take.task(), take.result());
        } else if (instruction instanceof Instruction.SubmitRun run) {
            GraphId id = Schedule.runOf(values.graph().value(), Instant.ofEpochMilli(run.dueMillis()));
            begin(
                    new RunSubmission(
                            new Instruction.SubmitRun(run.dueMillis(), GraphSpans.beginRun(id, run.segment())),
                            refusal -> supervisor.later(() -> scheduler.runs().submitted(refusal))),
                    id);
        }
    }

    private void takeResult(int task, Awaited.Result result) {
        ResultImport.Outcome outcome = new ResultImport.Outcome() {
            @Override
            public void taken(Given value) {
                supervisor.later(() -> scheduler.waits().taken(task, value));
            }

            @Override
            public void failed(Failure failure) {
                supervisor.later(() -> scheduler.waits().failed(task, failure));
            }
        };
        if (result.graph().equals(values.graph())) {
            outcome.failed(Failure.of(GraphRejectedException.class.getName(), WaitRules.itself(result)));
        } else {
            taking.add(begin(
                    new ResultImport(result, values, scheduler.waits().numberToStore(), outcome), result.graph()));
        }
    }

    private ActorRef<Object> begin(CrossGraphRequest errand, GraphId other) {
        return context.spawn(
                errand.behavior(command -> supervisor.tell(other, command)),
                Replies.READER + UUID.randomUUID(),
                DispatcherSelector.fromConfig(chores.dispatcher()));
    }

    public void eachSecond() {
        signals.eachSecond();
    }

    /**
     * The end of the graph is recorded: it holds nothing of others any more.
     *
     * @param mayResume whether it keeps the values that it was given, until it is deleted
     */
    public void end(boolean mayResume) {
        taking.forEach(context::stop);
        taking.clear();
        if (!mayResume) {
            scheduler.waits().stored().forEach(number -> chores.tidy(values.graph(), () -> values.release(number)));
        }
    }
}
