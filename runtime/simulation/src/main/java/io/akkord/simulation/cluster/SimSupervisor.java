package io.akkord.simulation.cluster;

import static io.akkord.simulation.check.Checks.require;

import io.akkord.core.collection.ByteList;
import io.akkord.core.collection.IntList;
import io.akkord.core.liveness.WorkerDeath;
import io.akkord.core.liveness.WorkerInfo;
import io.akkord.core.message.ToSupervisor;
import io.akkord.core.message.ToWorker;
import io.akkord.core.supervisor.GraphScheduler;
import io.akkord.core.supervisor.RunAhead;
import io.akkord.core.supervisor.decision.Decision;
import io.akkord.core.supervisor.decision.Instruction;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.state.GraphState;
import io.akkord.core.supervisor.status.StateInspector;
import io.akkord.simulation.check.Invariant;
import io.akkord.simulation.engine.SimRandom;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One life of the graph's supervisor, as the event-sourced actor has it: while facts are being made durable everything
 * that arrives waits, and what a decision instructs is carried out only after its facts, unless {@link RunAhead} allows it.
 */
public final class SimSupervisor {

    private final World world;
    private final SimCoordinator home;
    private final GraphState state;
    private final StateInspector truth;
    private final GraphScheduler scheduler;
    private final SimLinks links;
    private final ArrayDeque<Runnable> stash = new ArrayDeque<>();
    private final List<Runnable> afterRecord = new ArrayList<>();

    /** The replies that wait for a commit without asking for one. */
    private final List<Runnable> deferred = new ArrayList<>();

    private final RunAhead ahead;
    private boolean commitDue;
    private boolean over;
    private boolean committing;
    private boolean decideAsked;

    SimSupervisor(World world, SimCoordinator home) {
        this.world = world;
        this.home = home;
        this.state = world.journal().replay();
        this.ahead = new RunAhead(state.view());
        if (world.seams().inheritsHeldEvents()) {
            world.held().events().forEach(state::apply);
            ahead.hold(world.held().events());
            commitDue = ahead.isHolding();
        }
        this.truth = new StateInspector(state);
        this.scheduler = new GraphScheduler(state, world.plan().settings());
        this.links = new SimLinks(world, scheduler);
        scheduler.raiseVersion(world.version());
    }

    void start() {
        world.lifeBegins();
        scheduler.start("coordinator", world.time().wallMillis(), home.awakeTime());
        home.after(0, () -> tell(() -> {}));
        if (!world.plan().isExact()) {
            tick();
        }
    }

    /** Whatever it was doing; what it has recorded so far is what the next life will find. */
    void end() {
        over = true;
        if (!committing && !decideAsked && !ahead.isHolding() && world.plan().checksAll()) {
            StateChecks.checkReplay(world, state);
        }
    }

    public boolean isCommitting() {
        return committing;
    }

    public GraphScheduler scheduler() {
        return scheduler;
    }

    public GraphState state() {
        return state;
    }

    /** A message for the actor: waits while facts are being made durable; then it is time to decide. */
    public void tell(Runnable message) {
        if (over || scheduler.interventions().handsOver()) {
            return;
        }
        if (committing) {
            stash.add(message);
            return;
        }
        message.run();
        if (!decideAsked) {
            decideAsked = true;
            home.after(world.delay(50 * SimRandom.MICRO, 0), () -> {
                decideAsked = false;
                decide();
            });
        }
    }

    /** A reply that is given when everything so far is durable. */
    void afterRecord(Runnable reply) {
        afterRecord.add(reply);
    }

    /** As {@link #afterRecord}, for a caller that waits for the graph's result anyway. */
    void afterNextCommit(Runnable reply) {
        deferred.add(reply);
    }

    private void tick() {
        home.after(100 * SimRandom.MILLI, () -> {
            if (!over) {
                links.tick();
                tell(this::proposePassivation);
                tick();
            }
        });
    }

    private void proposePassivation() {
        if (world.workflow() != null && world.dice().chance(0.2)) {
            scheduler.passivation().propose(0);
        }
    }

    void deaths(List<WorkerDeath> dead) {
        if (!dead.isEmpty()) {
            tell(() -> scheduler.died(dead));
        }
    }

    void workers(List<WorkerInfo> present, Set<String> leaving) {
        deaths(world.deaths().known());
        tell(() -> {
            scheduler.workers(present);
            scheduler.leaving(leaving);
        });
    }

    void frame(
            String workerId,
            long epoch,
            long registration,
            long number,
            @Nullable ToSupervisor content,
            long acknowledged) {
        tell(() -> links.receive(workerId, epoch, registration, number, content, acknowledged, this::received));
    }

    private void received(int worker, ToSupervisor message) {
        SimTrace.log(world, () -> "from #" + worker + ": " + SimTrace.show(message));
        world.noteMessage(message);
        ToSupervisor heard = world.seams().heard(truth, worker, message);
        if (heard != null) {
            scheduler.received(worker, heard);
        }
    }

    private void decide() {
        if (over || committing) {
            return;
        }
        if (world.plan().troubles().deathsKnown()) {
            scheduler.knownDead(knownDead());
        }
        scheduler.raiseVersion(world.version());
        compactIfDue();
        Decision fresh = scheduler.decide(
                home.awakeTime(), world.seams().decidesAt(world.time().wallMillis()));
        if (runsAhead(fresh)) {
            hold(fresh);
            return;
        }
        commitDue = false;
        Decision decision = ahead.withHeld(fresh);
        if (decision.events().isEmpty()) {
            carryOut(decision);
            return;
        }
        decision.events().forEach(event -> SimTrace.log(world, () -> "decided " + SimTrace.show(event)));
        committing = true;
        if (!world.seams().waitsForCommit()) {
            instruct(decision);
        }
        long commit = world.plan().cluster().commitNanos();
        home.after(world.delay(commit, commit), () -> committed(decision));
    }

    private boolean runsAhead(Decision decision) {
        return world.plan().isOneProcess()
                && !commitDue
                && (ahead.isHolding() || !decision.events().isEmpty())
                && (afterRecord.isEmpty() || !world.seams().commitsForAnswers())
                && world.seams().runsAhead(decision, ahead.allows(decision));
    }

    private void hold(Decision decision) {
        if (!ahead.isHolding()) {
            home.after(RunAhead.LIMIT.toNanos(), () -> tell(() -> commitDue = true));
            new SimFaults(world).whileEventsAreHeld(this);
        }
        decision.events().forEach(event -> SimTrace.log(world, () -> "holds " + SimTrace.show(event)));
        ahead.hold(decision.events());
        decision.events().forEach(world.held()::add);
        instruct(decision);
        answer(afterRecord);
    }

    private void compactIfDue() {
        if (!ahead.isHolding() && scheduler.compaction().isDue(world.plan().compaction())) {
            Map<Integer, byte[]> carried = new TreeMap<>();
            for (int task : scheduler.compaction().wanted()) {
                carried.put(
                        task, world.journal().inline(task, scheduler.results().inlineEvent(task)));
            }
            scheduler.compaction().record(carried, world.time().wallMillis());
        }
    }

    private Set<String> knownDead() {
        return scheduler.missingWorkers().stream()
                .filter(id -> {
                    SimWorker worker = world.worker(id);
                    return worker != null && !worker.isAlive();
                })
                .collect(Collectors.toSet());
    }

    private void committed(Decision decision) {
        if (over) {
            return;
        }
        world.journal().commit(decision.events());
        ahead.committed();
        world.held().committed(decision.events());
        if (!world.plan().isExact()) {
            decision.events().forEach(world.blame()::accept);
        }
        decision.events().forEach(world.code()::accept);
        if (!world.isCalm() && world.dice().chance(world.plan().troubles().crashAtCommit())) {
            StateChecks.checkReplay(world, state);
            home.killSupervisor();
            return;
        }
        home.after(world.delay(100 * SimRandom.MICRO, 0), () -> {
            if (!over) {
                committing = false;
                StateChecks.afterCommit(world, state, scheduler);
                carryOut(decision);
                if (scheduler.interventions().handsOver()) {
                    home.killSupervisor();
                    return;
                }
                scheduler.passivation().wakeMillis().ifPresent(home::passivate);
                while (!stash.isEmpty() && !committing) {
                    tell(stash.remove());
                }
            }
        });
    }

    private void carryOut(Decision decision) {
        if (decision.events().isEmpty() || world.seams().waitsForCommit()) {
            instruct(decision);
        }
        answer(afterRecord);
        answer(deferred);
    }

    private void answer(List<Runnable> waiting) {
        List<Runnable> replies = List.copyOf(waiting);
        waiting.clear();
        for (Runnable reply : replies) {
            world.held().answersClient();
            reply.run();
        }
    }

    private void instruct(Decision decision) {
        for (Instruction instruction : decision.instructions()) {
            if (instruction instanceof Instruction.Send send) {
                send(send.worker(), send.message());
            } else if (instruction instanceof Instruction.OpenLink open) {
                links.open(open.worker(), open.info());
            } else if (instruction instanceof Instruction.CloseLink close) {
                links.close(close.worker());
            } else if (instruction instanceof Instruction.Supply supply) {
                supply(supply.worker(), supply.tasks());
            } else if (instruction instanceof Instruction.TakeResult take) {
                world.outside().takeResult(this, take.task());
            } else if (instruction instanceof Instruction.SubmitRun run) {
                world.outside().submitRun(this, run.dueMillis());
            } else if (instruction instanceof Instruction.Warn warn) {
                require(
                        Invariant.RESULT_IS_RIGHT,
                        warn.text().contains("has diverged")
                                || warn.text().contains("not been read")
                                || (warn.text().contains("the next attempt")
                                        && decision.events().stream()
                                                .anyMatch(GraphEvent.RetryScheduled.class::isInstance)),
                        () -> "a warning without reason: " + warn.text());
            }
        }
        links.flush();
    }

    private void send(int worker, ToWorker message) {
        ToWorker instructed = world.seams().instructed(truth, worker, message);
        if (instructed == null) {
            return;
        }
        if (instructed instanceof ToWorker.Recorded recorded) {
            for (int task : recorded.tasks()) {
                require(
                        Invariant.COMMITTED_BEFORE_TOLD,
                        world.journal().rules().isRecorded(task) || world.held().hasCompletion(task),
                        () -> "task " + task + " is acknowledged before it is recorded");
            }
        }
        links.send(worker, instructed);
    }

    /** Reads inline results from the journal, which takes a while. */
    private void supply(int worker, int[] tasks) {
        Map<Integer, byte[]> found = new TreeMap<>();
        for (int task : tasks) {
            long event = scheduler.results().inlineEvent(task);
            if (event > 0) {
                found.put(task, world.journal().inline(task, event));
            }
        }
        home.after(world.delay(5 * SimRandom.MILLI, 0), () -> tell(() -> supplied(worker, found)));
    }

    private void supplied(int worker, Map<Integer, byte[]> found) {
        IntList tasks = new IntList();
        IntList lengths = new IntList();
        ByteList values = new ByteList();
        found.forEach((task, value) -> {
            tasks.add(task);
            lengths.add(value.length);
            values.addAll(value, 0, value.length);
        });
        if (links.has(worker)) {
            links.send(worker, new ToWorker.SupplyInputs(tasks.toArray(), lengths.toArray(), values.toArray()));
            links.flush();
        }
    }
}
