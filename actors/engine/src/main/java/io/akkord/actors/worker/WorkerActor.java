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
import io.akkord.actors.serialization.ActorRecipient;
import io.akkord.api.internal.memory.HeapReserve;
import io.akkord.core.link.TickPace;
import io.akkord.core.liveness.StuckBody;
import io.akkord.core.protocol.LocalPeerFrame;
import io.akkord.core.protocol.LocalSupervisorFrame;
import io.akkord.core.protocol.WorkerCommand;
import io.akkord.core.worker.WorkerCore;
import io.akkord.core.worker.state.TaskRow;
import io.akkord.execution.log.LogFields;
import io.akkord.execution.worker.Links;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * The worker of a node: owns the links, spawns task actors, and tells the dataflow what arrives. It decides nothing
 * itself. On start it takes over what its host still runs from an earlier actor system.
 */
public final class WorkerActor extends AbstractBehavior<WorkerCommand> implements WorkerShell {

    /** So long after a leave is announced, first tasks of graphs that this worker has not heard of may still arrive. */
    private static final int TICKS_ON_THE_WAY = TickPace.TICKS_A_SECOND;

    private static final int MOST_IDLE_TASK_ACTORS = 64;

    private final TimerScheduler<WorkerCommand> timers;

    private final WorkerHost host;
    private final ActorRef<WorkerCommand> self;
    private final WorkerCore core;
    private final BodyEnds ends;
    private final Links links;
    private final DirectConnections lines;
    private final Map<BodyRun, ActorRef<TaskActor.Message>> taskActors = new HashMap<>();

    private final Deque<ActorRef<TaskActor.Message>> idleTaskActors = new ArrayDeque<>();
    private final AtomicBoolean flushAsked = new AtomicBoolean();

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

        this.host = host;
        this.core = host.core();
        this.ends = new BodyEnds(host);
        this.lines = DirectConnections.get(context.getSystem());
        this.links = new Links(
                host, incarnation, new ActorNetwork(context.getSystem(), ActorRecipient.of(self), lines), abandoned);
        // From here on slots use this object.
        host.attach(this, context.getSelf());
        timers.startTimerWithFixedDelay(new WorkerMessage.Tick(), Links.TICK);
        host.locked(() -> {
            host.supply().assignment().attached();
            host.supply().assignment().runs().forEach(this::takeOver);
            core.reattached();
        });
        lines.receive(self, this::arrived);
    }

    /** The behavior; {@code incarnation} is larger than that of every earlier actor system of this process. */
    public static Behavior<WorkerCommand> create(WorkerHost host, long incarnation) {
        return create(host, incarnation, Links.ABANDONED);
    }

    static Behavior<WorkerCommand> create(WorkerHost host, long incarnation, Duration abandoned) {
        return Behaviors.setup(context ->
                Behaviors.withTimers(timers -> new WorkerActor(context, timers, host, incarnation, abandoned)));
    }

    private void takeOver(BodyRun run) {
        host.supply().assignment().takenOver(run);
        assign(run);
    }

    private void assign(BodyRun run) {
        ActorRef<TaskActor.Message> actor = idleTaskActors.isEmpty()
                ? getContext().spawnAnonymous(TaskActor.create(host, self), DispatcherSelector.sameAsParent())
                : idleTaskActors.pop();
        taskActors.put(run, actor);
        actor.tell(new TaskActor.Carry(run));
    }

    private void release(ActorRef<TaskActor.Message> actor) {
        if (idleTaskActors.size() < MOST_IDLE_TASK_ACTORS) {
            idleTaskActors.push(actor);
        } else {
            actor.tell(new TaskActor.Retire());
        }
    }

    @Override
    public Receive<WorkerCommand> createReceive() {
        return newReceiveBuilder()
                .onAnyMessage(this::onMessage)
                .onSignal(PostStop.class, stop -> onPostStop())
                .build();
    }

    private Behavior<WorkerCommand> onMessage(WorkerCommand message) {
        return switch (message) {
            case WorkerMessage own -> onOwn(own);
            case WorkerCommand.SupervisorFrame frame -> onFrame(frame);
            case WorkerCommand.PeerFrame frame -> onFrame(frame);
            case LocalSupervisorFrame frame -> onFrame(frame);
            case LocalPeerFrame frame -> onFrame(frame);
            case WorkerCommand.Local _ -> Behaviors.unhandled();
        };
    }

    private Behavior<WorkerCommand> onOwn(WorkerMessage message) {
        return switch (message) {
            case WorkerMessage.BodyBegun begun -> onBodyBegun(begun);
            case WorkerMessage.BodyEnded ended -> onBodyEnded(ended);
            case WorkerMessage.StopBody body -> onStopBody(body);
            case WorkerMessage.Flush _ -> onFlush();
            case WorkerMessage.Fetched fetched -> onFetched(fetched);
            case WorkerMessage.RetryLater later -> onRetryLater(later);
            case WorkerMessage.RetryDue due -> onRetryDue(due);
            case WorkerMessage.Broken broken -> onBroken(broken);
            case WorkerMessage.BodyStuck stuck -> onBodyStuck(stuck);
            case WorkerMessage.RegistrationEnded ended -> onRegistrationEnded(ended);
            case WorkerMessage.Tick _ -> onTick();
            case WorkerMessage.Depart depart -> onDepart(depart);
            case WorkerMessage.Stop _ -> Behaviors.stopped();
        };
    }

    private Behavior<WorkerCommand> onFrame(WorkerCommand frame) {
        links.take(frame);
        wake();
        return flushSoon();
    }

    private void wake() {
        if (links.wakes()) {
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
        } catch (RuntimeException | OutOfMemoryError e) {
            fail(e);
        }
    }

    private void fail(Throwable cause) {
        HeapReserve.awaitRoom();
        self.tell(new WorkerMessage.Broken(cause));
    }

    private Behavior<WorkerCommand> onBroken(WorkerMessage.Broken broken) {
        throw new IllegalStateException("the worker cannot continue", broken.reason());
    }

    /** A run that began while this actor started may have been taken over already. */
    private Behavior<WorkerCommand> onBodyBegun(WorkerMessage.BodyBegun begun) {
        if (!taskActors.containsKey(begun.run())) {
            assign(begun.run());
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
        Optional.ofNullable(taskActors.remove(ended.run())).ifPresent(this::release);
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

    private Behavior<WorkerCommand> onFetched(WorkerMessage.Fetched fetched) {
        host.locked(fetched.action());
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
            timers.startTimerWithFixedDelay(new WorkerMessage.Tick(), Links.TICK);
        }
        host.locked(this::departIfItMay);
        ticks++;
        host.surveyLoad();
        if (!links.tick(departure == null && taskActors.isEmpty())) {
            timers.cancel(new WorkerMessage.Tick());
        }
        host.locked(() ->
                reportAsked |= host.supply().assignment().reporting().overdue(System.nanoTime()) == PendingSend.REPORT);
        return flushSoon();
    }

    private Behavior<WorkerCommand> flushSoon() {
        askFlush();
        return this;
    }

    @Override
    public void send(boolean report) {
        try {
            links.flush(report);
        } catch (RuntimeException | OutOfMemoryError e) {
            fail(e);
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

    /** The run may be about to get its task actor: the message comes behind the one that says so. */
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
