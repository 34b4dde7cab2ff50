package io.akkord.actors.worker;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import io.akkord.actors.connection.DirectConnections;
import io.akkord.actors.membership.Addresses;
import io.akkord.core.liveness.StuckBody;
import io.akkord.core.protocol.LocalSupervisorFrame;
import io.akkord.core.protocol.WorkerCommand;
import io.akkord.core.worker.WorkerCore;
import io.akkord.core.worker.state.TaskRow;
import io.akkord.execution.clock.AwakeClock;
import io.akkord.execution.log.LogFields;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * The worker of a node: owns the links, spawns task actors, and tells the dataflow what arrives. It decides nothing
 * itself. On start it takes over what its host still runs from an earlier actor system.
 */
public final class WorkerActor extends AbstractBehavior<WorkerCommand> implements WorkerShell {

    private static final Duration TICK = Duration.ofMillis(100);

    private static final int TICKS_A_SECOND = 10;

    /** So long after a leave is announced, first tasks of graphs that this worker has not heard of may still arrive. */
    private static final int TICKS_ON_THE_WAY = TICKS_A_SECOND;

    /** A graph whose supervisor has not opened a link for this long, with its coordinator there, is forgotten. */
    private static final Duration ABANDONED = Duration.ofMinutes(10);

    private final TimerScheduler<WorkerCommand> timers;
    private static final Duration BETWEEN_FETCH_WARNINGS = Duration.ofSeconds(10);

    private long fetchWarningNanos = AwakeClock.nanoTime() - BETWEEN_FETCH_WARNINGS.toNanos();
    private final WorkerHost host;
    private final ActorRef<WorkerCommand> self;
    private final WorkerCore core;
    private final BodyEnds ends;
    private final Links links;
    private final DirectConnections lines;
    private final Map<BodyRun, ActorRef<TaskActor.Message>> taskActors = new HashMap<>();
    private final long abandonedNanos;
    private final AtomicBoolean flushAsked = new AtomicBoolean();
    /** Whether the ticks have stopped. It is set under the host's lock, and cleared after a frame was taken. */
    private final AtomicBoolean isAsleep = new AtomicBoolean();

    private boolean reportAsked;
    private long ticks;
    private long mayDepartAt;
    private @Nullable CompletableFuture<Void> departure;

    private WorkerActor(
            ActorContext<WorkerCommand> context,
            TimerScheduler<WorkerCommand> timers,
            WorkerHost host,
            long incarnation,
            Duration abandoned) {
        super(context);
        this.timers = timers;
        this.self = context.getSelf();
        this.abandonedNanos = abandoned.toNanos();
        this.host = host;
        this.core = host.core();
        this.ends = new BodyEnds(host);
        this.links = new Links(host, incarnation, self, context.getSystem());
        this.lines = DirectConnections.get(context.getSystem());
        // From here on slots use this object.
        host.attach(this, context.getSelf());
        timers.startTimerWithFixedDelay(new WorkerMessage.Tick(), TICK);
        host.locked(() -> {
            host.supply().assignment().attached();
            host.supply().assignment().runs().forEach(this::takeOver);
            core.reattached();
        });
        lines.receive(self, this::arrived);
    }

    /** The behavior; {@code incarnation} is larger than that of every earlier actor system of this process. */
    public static Behavior<WorkerCommand> create(WorkerHost host, long incarnation) {
        return create(host, incarnation, ABANDONED);
    }

    static Behavior<WorkerCommand> create(WorkerHost host, long incarnation, Duration abandoned) {
        return Behaviors.setup(context ->
                Behaviors.withTimers(timers -> new WorkerActor(context, timers, host, incarnation, abandoned)));
    }

    private void takeOver(BodyRun run) {
        host.supply().assignment().takenOver(run);
        spawn(run);
    }

    private void spawn(BodyRun run) {
        taskActors.put(
                run,
                getContext()
                        .spawnAnonymous(
                                TaskActor.create(run, host, getContext().getSelf()),
                                DispatcherSelector.sameAsParent()));
    }

    @Override
    public Receive<WorkerCommand> createReceive() {
        return newReceiveBuilder()
                .onMessage(WorkerMessage.BodyBegun.class, this::onBodyBegun)
                .onMessage(WorkerMessage.BodyEnded.class, this::onBodyEnded)
                .onMessage(WorkerMessage.StopBody.class, this::onStopBody)
                .onMessage(WorkerMessage.Flush.class, flush -> onFlush())
                .onMessage(WorkerCommand.SupervisorFrame.class, this::onFrame)
                .onMessage(WorkerCommand.PeerFrame.class, this::onFrame)
                .onMessage(LocalSupervisorFrame.class, this::onFrame)
                .onMessage(WorkerMessage.LocalPeerFrame.class, this::onFrame)
                .onMessage(WorkerMessage.InputArrived.class, this::onInputArrived)
                .onMessage(WorkerMessage.PartsFetched.class, this::onPartsFetched)
                .onMessage(WorkerMessage.InputUnavailable.class, this::onInputUnavailable)
                .onMessage(WorkerMessage.RetryLater.class, this::onRetryLater)
                .onMessage(WorkerMessage.RetryDue.class, this::onRetryDue)
                .onMessage(WorkerMessage.Broken.class, this::onBroken)
                .onMessage(WorkerMessage.BodyStuck.class, this::onBodyStuck)
                .onMessage(WorkerMessage.RegistrationEnded.class, this::onRegistrationEnded)
                .onMessage(WorkerMessage.Tick.class, tick -> onTick())
                .onMessage(WorkerMessage.Depart.class, this::onDepart)
                .onMessage(WorkerMessage.Stop.class, stop -> Behaviors.stopped())
                .onSignal(PostStop.class, stop -> onPostStop())
                .build();
    }

    private Behavior<WorkerCommand> onFrame(WorkerCommand frame) {
        links.take(frame);
        wake();
        return flushSoon();
    }

    private void wake() {
        if (isAsleep.get() && isAsleep.compareAndSet(true, false)) {
            self.tell(new WorkerMessage.Tick());
        }
    }

    /** In the thread of a line. What goes wrong ends this actor, as if the frame had come to it. */
    private void arrived(WorkerCommand frame, boolean more) {
        try {
            links.take(frame);
            wake();
            if (host.emptySlots().isPresent()) {
                askFlush();
            } else if (!more) {
                links.flush(false);
            }
        } catch (RuntimeException e) {
            self.tell(new WorkerMessage.Broken(e));
        }
    }

    private Behavior<WorkerCommand> onBroken(WorkerMessage.Broken broken) {
        throw new IllegalStateException("the worker cannot continue", broken.reason());
    }

    /** A run that began while this actor started may have been taken over already. */
    private Behavior<WorkerCommand> onBodyBegun(WorkerMessage.BodyBegun begun) {
        if (!taskActors.containsKey(begun.run())) {
            spawn(begun.run());
        }
        return this;
    }

    private Behavior<WorkerCommand> onStopBody(WorkerMessage.StopBody stop) {
        ActorRef<TaskActor.Message> actor = taskActors.get(stop.run());
        if (actor != null) {
            actor.tell(new TaskActor.Stop(stop.row()));
        }
        return this;
    }

    private Behavior<WorkerCommand> onBodyEnded(WorkerMessage.BodyEnded ended) {
        taskActors.remove(ended.run());
        host.locked(() -> ends.ended(ended.run()));
        askReport();
        return this;
    }

    private Behavior<WorkerCommand> onBodyStuck(WorkerMessage.BodyStuck stuck) {
        taskActors.remove(stuck.run());
        host.locked(() -> log(
                ends.stuck(stuck.run(), Addresses.of(getContext().getSystem().address()))));
        return flushSoon();
    }

    private void log(StuckBody body) {
        try (LogFields fields = LogFields.of(body.graph(), body.task(), body.attempt())) {
            String stack = String.join("\n\tat ", body.stack());
            getContext().getLog().warn("graph {}: {}\n\tat {}", body.graph(), body.describe("#" + body.task()), stack);
        }
    }

    private Behavior<WorkerCommand> onInputArrived(WorkerMessage.InputArrived arrived) {
        host.locked(() -> core.arrived(arrived.graph(), arrived.task(), arrived.size()));
        return flushSoon();
    }

    private Behavior<WorkerCommand> onPartsFetched(WorkerMessage.PartsFetched fetched) {
        host.locked(() -> {
            for (int i = 0; i < fetched.tasks().length; i++) {
                if (fetched.failures().containsKey(i)) {
                    core.unavailable(fetched.graph(), fetched.tasks()[i]);
                } else {
                    core.partsArrived(fetched.graph(), fetched.tasks()[i], fetched.parts()[i]);
                }
            }
        });
        return flushSoon();
    }

    private Behavior<WorkerCommand> onInputUnavailable(WorkerMessage.InputUnavailable unavailable) {
        try (LogFields fields = LogFields.of(unavailable.graph(), unavailable.task())) {
            // An unreadable result is asked for every second, possibly by thousands of graphs.
            if (AwakeClock.isOver(BETWEEN_FETCH_WARNINGS, fetchWarningNanos)) {
                fetchWarningNanos = AwakeClock.nanoTime();
                getContext()
                        .getLog()
                        .warn("the result of task {} could not be fetched: {}", unavailable.task(), unavailable.why());
            }
        }
        host.locked(() -> core.unavailable(unavailable.graph(), unavailable.task()));
        return flushSoon();
    }

    private Behavior<WorkerCommand> onRetryLater(WorkerMessage.RetryLater later) {
        Duration pause = Duration.ofMillis(Math.max(1, later.millis()));
        timers.startSingleTimer(later.row(), new WorkerMessage.RetryDue(later.row()), pause);
        return this;
    }

    private Behavior<WorkerCommand> onRetryDue(WorkerMessage.RetryDue due) {
        host.locked(() -> core.retry(due.row()));
        return flushSoon();
    }

    private Behavior<WorkerCommand> onRegistrationEnded(WorkerMessage.RegistrationEnded ended) {
        links.registrationEnded(ended.registration());
        return this;
    }

    private Behavior<WorkerCommand> onPostStop() {
        lines.forget(self);
        return this;
    }

    private Behavior<WorkerCommand> onDepart(WorkerMessage.Depart depart) {
        departure = depart.mayLeave();
        mayDepartAt = ticks + TICKS_ON_THE_WAY;
        wake();
        return this;
    }

    private void departIfItMay() {
        if (departure != null && ticks >= mayDepartAt) {
            ends.giveUpExiting();
            if (core.mayLeave()) {
                departure.complete(null);
            }
        }
    }

    private Behavior<WorkerCommand> onTick() {
        if (!timers.isTimerActive(new WorkerMessage.Tick())) {
            timers.startTimerWithFixedDelay(new WorkerMessage.Tick(), TICK);
        }
        host.locked(this::departIfItMay);
        if (++ticks % TICKS_A_SECOND == 0) {
            host.locked(core::reportExecuting);
            host.locked(this::sleepIfIdle);
        }
        links.tick();
        for (String graph : links.abandon(abandonedNanos)) {
            getContext()
                    .getLog()
                    .warn("graph {} no longer has a supervisor; this worker discards its tasks and results", graph);
        }
        host.locked(() ->
                reportAsked |= host.supply().assignment().reporting().overdue(System.nanoTime()) == PendingSend.REPORT);
        return flushSoon();
    }

    private void sleepIfIdle() {
        if (departure == null && taskActors.isEmpty() && links.isIdle()) {
            timers.cancel(new WorkerMessage.Tick());
            isAsleep.set(true);
        }
    }

    private Behavior<WorkerCommand> flushSoon() {
        askFlush();
        return this;
    }

    @Override
    public void send(boolean report) {
        try {
            links.flush(report);
        } catch (RuntimeException e) {
            self.tell(new WorkerMessage.Broken(e));
        }
    }

    @Override
    public void poll() {
        lines.poll();
    }

    @Override
    public void stopPolling() {
        lines.stopPolling();
    }

    private void askReport() {
        reportAsked = true;
        askFlush();
    }

    private void askFlush() {
        if (flushAsked.compareAndSet(false, true)) {
            self.tell(new WorkerMessage.Flush());
        }
    }

    /** Everything that was in the mailbox is in: starts what is ready, sends what gathered. */
    private Behavior<WorkerCommand> onFlush() {
        flushAsked.set(false);
        boolean report = reportAsked;
        reportAsked = false;
        links.flush(report);
        host.emptySlots().ifPresent(this::endEmpty);
        return this;
    }

    private void endEmpty(EmptySlots slots) {
        host.locked(() -> {
            if (!slots.end(core)) {
                askFlush();
            }
        });
        links.flush(true);
    }

    @Override
    public Links links() {
        return links;
    }

    @Override
    public void carry(BodyRun run) {
        self.tell(new WorkerMessage.BodyBegun(run));
    }

    /** The task actor may be about to be spawned: the message comes behind the one that says so. */
    @Override
    public void stop(BodyRun run, TaskRow row) {
        self.tell(new WorkerMessage.StopBody(run, row));
    }

    @Override
    public void retryLater(TaskRow row, long millis) {
        self.tell(new WorkerMessage.RetryLater(row, millis));
    }

    @Override
    public ActorRef<WorkerCommand> self() {
        return self;
    }
}
