package io.akkord.actors.supervisor;

import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.TimerScheduler;
import io.akkord.actors.admin.GraphReports;
import io.akkord.actors.admin.JournalExplanations;
import io.akkord.actors.connection.DirectConnections;
import io.akkord.actors.errand.ExternalRequests;
import io.akkord.actors.inline.InlineResults;
import io.akkord.actors.membership.Addresses;
import io.akkord.actors.membership.ClusterVersions;
import io.akkord.actors.serialization.ActorRecipient;
import io.akkord.actors.statistics.GraphMeter;
import io.akkord.api.GraphId;
import io.akkord.api.GraphStatus;
import io.akkord.core.link.Payload;
import io.akkord.core.link.TickPace;
import io.akkord.core.name.UserNames;
import io.akkord.core.protocol.CatalogueCommand;
import io.akkord.core.protocol.CatalogueReply;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.protocol.LocalWorkerFrame;
import io.akkord.core.space.SpaceLevel;
import io.akkord.core.supervisor.GraphScheduler;
import io.akkord.core.supervisor.decision.Decision;
import io.akkord.core.supervisor.decision.Instruction;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.state.GraphState;
import io.akkord.execution.checkpoint.SpaceGauge;
import io.akkord.execution.clock.AwakeClock;
import java.time.Duration;
import java.util.Optional;

/**
 * What both kinds of supervisor share: it tells the core what arrives, and carries out what the core decided once that
 * is recorded. It decides nothing itself. Messages that arrive while a decision is being recorded are decided together
 * with the next one: this is the group commit.
 */
final class SupervisorShell {

    /** What a message leads to. */
    enum Outcome {
        /** What this life knows is not what the journal has: the next one is to read it. */
        OUTLIVED,
        NOTHING,
        DECIDE,
        UNHANDLED
    }

    private final ActorContext<GraphCommand> context;
    private final TimerScheduler<GraphCommand> timers;
    private final TickPace pace = new TickPace();
    private final Environment environment;
    private final GraphId id;
    private final GraphScheduler scheduler;
    private final WorkerLinks links;
    private final CatalogueEntry entry;
    private final ResultReplies results;
    private final ClientRequests requests;
    private final StaleResultCleanup clearance;
    private final InputSupply supply;
    private final SpaceGauge space;
    private final GraphMeter meter;
    private final WorkerChanges workers;
    private final KnownDead knownDead;
    private final JournalCutting cutting;
    private final Expiry expiry;
    private final ExternalRequests errands;
    private final Dormancy dormancy;
    private final GraphReports reports;
    private final ClusterVersions versions;
    private boolean outlived;
    private boolean hasHandedOver;
    private boolean decideAsked;
    private boolean decidePostponed;

    SupervisorShell(
            ActorContext<GraphCommand> context,
            TimerScheduler<GraphCommand> timers,
            Environment environment,
            GraphId id,
            GraphState state,
            InlineResults inline) {
        this.context = context;
        this.timers = timers;
        this.environment = environment;
        this.id = id;
        this.scheduler = new GraphScheduler(state, environment.scheduling());
        this.versions = ClusterVersions.get(context.getSystem());
        scheduler.raiseVersion(versions.version());
        this.meter = new GraphMeter(context.getSystem(), id, state.view(), scheduler, environment.scheduling());
        this.links = new WorkerLinks(context, id.value(), scheduler::epoch);
        this.space = id.isTransient() ? SpaceGauge.unlimited() : environment.space();
        this.entry = new CatalogueEntry(context, environment, id, state.view(), scheduler, space);
        this.results = new ResultReplies(context, environment, id, scheduler, inline);
        JournalExplanations explanations = new JournalExplanations(
                context.getSystem(),
                id,
                environment.scheduling(),
                environment.settings().storage().backend().readJournal());
        this.requests = new ClientRequests(
                id,
                scheduler,
                results,
                entry,
                space,
                explanations,
                this::askDecide,
                DirectConnections.get(context.getSystem()));
        this.clearance = new StaleResultCleanup(context.getSelf(), id, environment.chores(), this::onMessage);
        this.errands = new ExternalRequests(
                context,
                scheduler,
                new SupervisorPortAdapter(context.getSelf(), context.getSystem(), requests),
                environment.chores(),
                id);
        this.expiry =
                new Expiry(timers, environment.lingering(), () -> id.isTransient() && !results.haveGivenOutputs());
        this.dormancy = new Dormancy(id, scheduler, environment.leftovers());
        this.supply = new InputSupply(context, scheduler, inline, links);
        this.workers = new WorkerChanges(context, environment, id, scheduler);
        this.knownDead = new KnownDead(scheduler, 30 * TickPace.TICKS_A_SECOND);
        String history = GraphSupervisor.persistenceId(id.value()).id();
        this.cutting = new JournalCutting(context, history, scheduler, inline, environment.compaction(id));
        this.reports = new GraphReports(context, id, history, scheduler, state.view(), environment.settings());
    }

    /** The journal has lost its end; to be told before {@link #start}. */
    void endLost(long epoch, GraphEvent.EventsLost events) {
        context.getLog().warn("graph {}: {}", id, events.text());
        scheduler.endLost(epoch, events);
    }

    /** Begins this life, unless the supervisor is {@linkplain Dormancy dormant}. */
    void start() {
        scheduleTicks();
        if (!dormancy.begins()) {
            begin();
        }
    }

    /**
     * The first decision records the life's epoch. It is made with the workers that the directory last published. A graph that
     * has not ended by its first tick is told of changes.
     */
    private void begin() {
        scheduler.start(Addresses.of(context.getSystem()), System.currentTimeMillis(), AwakeClock.nanoTime());
        cutting.start();
        if (scheduler.isBegun() || scheduler.isEnded()) {
            askDecide();
        }
    }

    /** If it ends before its graph, the catalogue, which wakes it elsewhere, need not find out. */
    void stop() {
        entry.haveWoken();
        workers.stop();
        meter.stop();
    }

    /** Tells the core what has arrived. */
    Outcome onMessage(GraphCommand command) {
        if (dormancy.hasPassivated() || hasHandedOver) {
            return Outcome.OUTLIVED;
        }
        if (scheduler.interventions().handsOver() && !(command instanceof SupervisorMessage.Decide)) {
            // Nobody is told of the change before it is recorded. Senders repeat what they ask.
            return Outcome.NOTHING;
        }
        if (dormancy.endsWith(command)) {
            begin();
            entry.haveWoken();
        }
        if (command instanceof SupervisorMessage.Decide) {
            decideAsked = false;
            decidePostponed = space.isAtLeast(SpaceLevel.NO_WRITES);
            return decidePostponed ? Outcome.NOTHING : Outcome.DECIDE;
        }
        boolean known = command instanceof SupervisorMessage own
                ? onOwn(own) || onRead(own)
                : clearance.intercepts(command, requests.beginsWith(command))
                        || requests.take(command)
                        || onOther(command);
        if (outlived && !id.isTransient()) {
            return Outcome.OUTLIVED;
        }
        return known ? Outcome.NOTHING : Outcome.UNHANDLED;
    }

    /** Whoever has a journal to delete takes PruneGraph before this. */
    private boolean onOther(GraphCommand command) {
        if (command instanceof LocalWorkerFrame frame) {
            onFrame(
                    frame.workerId(),
                    frame.epoch(),
                    frame.registration(),
                    frame.number(),
                    frame.payload(),
                    frame.acknowledged());
        } else if (command instanceof GraphCommand.WorkerFrame frame) {
            onFrame(
                    frame.workerId(),
                    frame.epoch(),
                    frame.registration(),
                    frame.number(),
                    new Payload.Piece(frame.body(), frame.more()),
                    frame.acknowledged());
        } else if (command instanceof GraphCommand.WakeGraph wake) {
            entry.woken(ActorRecipient.refOf(wake.replyTo()));
        } else if (command instanceof GraphCommand.PruneGraph prune) {
            prune.replyTo().tell(new CatalogueCommand.GraphStays(id.value()));
        } else {
            return reports.take(command) || errands.take(command);
        }
        return true;
    }

    private void onFrame(
            String workerId, long epoch, long registration, long number, Payload payload, long acknowledged) {
        if (number == GraphCommand.WorkerFrame.OBEYS_ANOTHER) {
            environment.lives().heardOf(id.value(), epoch);
            outlived = epoch >= scheduler.epoch();
            return;
        }
        onActivity();
        links.receive(workerId, epoch, registration, number, payload, acknowledged, scheduler::received);
        if (number == 0) {
            // A bare acknowledgement only makes room on its link.
            links.flush();
        } else {
            askDecide();
        }
    }

    private boolean onOwn(SupervisorMessage message) {
        if (message instanceof SupervisorMessage.Tick) {
            onTick();
        } else if (message instanceof SupervisorMessage.WorkersChanged || message instanceof SupervisorMessage.Due) {
            askDecide();
        } else if (message instanceof SupervisorMessage.CatalogueAnswered answered) {
            entry.answered(answered.reply());
            if (answered.reply() instanceof CatalogueReply.Granted) {
                askDecide();
            }
        } else if (message instanceof SupervisorMessage.ErrandDone done) {
            done.then().run();
            askDecide();
        } else {
            return false;
        }
        return true;
    }

    private boolean onRead(SupervisorMessage message) {
        if (message instanceof SupervisorMessage.InputsRead read) {
            supply.read(read);
        } else if (message instanceof SupervisorMessage.InputsUnreadable failed) {
            supply.unreadable(failed);
        } else if (message instanceof SupervisorMessage.SupplyAgain again) {
            supply.supply(again.worker(), again.tasks());
        } else if (message instanceof SupervisorMessage.ResultRead read) {
            outlived = read.values().byTask().isEmpty()
                    && environment.settings().storage().backend().isShared();
            if (!outlived) {
                results.read(read);
            }
        } else if (message instanceof SupervisorMessage.ResultUnreadable failed) {
            results.unreadable(failed);
        } else if (message instanceof SupervisorMessage.CompactionRead read) {
            cutting.read(read);
            askDecide();
        } else if (message instanceof SupervisorMessage.CompactionUnreadable failed) {
            cutting.unreadable(failed);
        } else {
            return false;
        }
        return true;
    }

    private void askDecide() {
        if (!decideAsked) {
            decideAsked = true;
            context.getSelf().tell(new SupervisorMessage.Decide());
        }
    }

    /** After the graph's end, {@link Expiry} schedules the ticks. */
    private void scheduleTicks() {
        if (!expiry.isEnded()) {
            timers.startTimerWithFixedDelay(new SupervisorMessage.Tick(), pace.period());
        }
    }

    private void onActivity() {
        if (pace.active()) {
            scheduleTicks();
        }
    }

    private void onTick() {
        if (pace.tick()) {
            scheduleTicks();
        }
        if (dormancy.isDormant()) {
            expireIfIdle();
            return;
        }
        links.tick();
        requests.publish();
        if (scheduler.isEnded()) {
            expiry.slowDown(scheduler.taskCount());
        } else {
            workers.listen();
        }
        if (expiry.isEnded() || pace.isFullSecond()) {
            scheduler.pauseDispatch(space.isAtLeast(SpaceLevel.NO_DISPATCH) ? space.pause() : "");
            eachSecond();
        }
        if (decidePostponed
                || workers.isThereNews()
                || scheduler.waits().nextDueMillis() <= System.currentTimeMillis()) {
            askDecide();
        }
    }

    private void eachSecond() {
        meter.eachSecond();
        entry.eachSecond();
        errands.eachSecond();
        reports.eachSecond();
        if (!scheduler.isSubmitted() || scheduler.isEnded()) {
            expireIfIdle();
            return;
        }
        Duration lease = environment.settings().coordinator().clientLease();
        if (scheduler.isOpen() && requests.nanosSinceSeen() > lease.toNanos()) {
            scheduler.interventions().cancel("the client's lease ran out", System.currentTimeMillis());
        }
        askDecide();
    }

    /** There is nothing to do for it, and the next question starts it anew from its journal. */
    private void expireIfIdle() {
        long idle = requests.nanosSinceAsked();
        if (!clearance.isUnderWay() && (expiry.isDue(idle) || dormancy.hasLingered(idle))) {
            context.getSelf().tell(new SupervisorMessage.Expire());
        }
    }

    /** Decides on everything that has arrived. */
    Decision decide() {
        scheduler.raiseVersion(versions.version());
        workers.tell();
        Duration quiet = environment.lingering().untilPassivation();
        if (entry.isEntered() && requests.nanosSinceSeen() > quiet.toNanos() && errands.isQuietFor(quiet)) {
            scheduler.passivation().propose(quiet.toMillis());
        }
        if (scheduler.isSubmitted() && !scheduler.isEnded()) {
            knownDead.giveUp(pace.ticks());
        }
        entry.usage().beforeDecision();
        return scheduler.decide(AwakeClock.nanoTime(), System.currentTimeMillis());
    }

    /** A short pause between tries must not last until the next tick. */
    private void ringIfDueSoon() {
        long millis = scheduler.waits().nextDueMillis() - System.currentTimeMillis();
        if (millis < pace.period().toMillis() && !dormancy.hasPassivated()) {
            timers.startSingleTimer(new SupervisorMessage.Due(), Duration.ofMillis(Math.max(1, millis)));
        }
    }

    /** Whether anything of a graph is there. */
    boolean isBegun() {
        return scheduler.isBegun();
    }

    boolean isEnded() {
        return scheduler.isEnded();
    }

    /** Gives up a graph that has ended; empty if it has not, or if nothing may be written now. */
    Optional<Decision> prune() {
        return space.isAtLeast(SpaceLevel.NO_WRITES) ? Optional.empty() : scheduler.prune(System.currentTimeMillis());
    }

    /** Whether a client waits for the next commit. */
    boolean owesAnswer() {
        return requests.owesAnswer();
    }

    /** Carries out the instructions of a decision, and answers nobody. */
    void instruct(Decision decision) {
        if (!decision.events().isEmpty() || !decision.instructions().isEmpty()) {
            onActivity();
        }
        for (Instruction instruction : decision.instructions()) {
            if (instruction instanceof Instruction.Send send) {
                links.send(send.worker(), send.message());
            } else if (instruction instanceof Instruction.OpenLink open) {
                links.open(open.worker(), open.info());
            } else if (instruction instanceof Instruction.CloseLink close) {
                links.close(close.worker());
            } else if (instruction instanceof Instruction.Supply wanted) {
                supply.supply(wanted.worker(), wanted.tasks());
            } else if (instruction instanceof Instruction.Warn warn) {
                context.getLog().warn("graph {}: {}", id, warn.text());
            } else {
                errands.carryOut(instruction);
            }
        }
        links.flush();
    }

    /** The facts of the decision are recorded: carries out the rest. */
    void carryOut(Decision decision) {
        instruct(decision);
        cutting.recorded(decision.events());
        meter.recorded(decision.events());
        entry.usage().afterDecision();
        ringIfDueSoon();
        boolean news = !decision.events().isEmpty();
        boolean ended = news && scheduler.isEnded();
        if (ended) {
            workers.graphEnded();
            entry.ended(decision.events());
            GraphStatus status = scheduler.status(id);
            boolean failed = status.state() == GraphStatus.State.FAILED;
            errands.end(failed && !id.isTransient());
            // A named graph often has no client that waits for it and would see the exception.
            if (failed
                    && UserNames.is(id, 0)
                    && decision.events().stream().anyMatch(GraphEvent.GraphCompleted.class::isInstance)) {
                context.getLog()
                        .warn(
                                "graph {} has failed: {}",
                                id,
                                status.message().orElse("").replaceAll("\\p{Cntrl}", " "));
            }
        }
        requests.recorded(news);
        hasHandedOver = scheduler.interventions().handsOver();
        if (dormancy.hasPassivated() || hasHandedOver) {
            context.getSelf().tell(new SupervisorMessage.Expire());
        }
        if (ended) {
            requests.publish();
        }
    }
}
