package io.akkord.simulation.cluster;

import static io.akkord.simulation.check.Checks.require;

import io.akkord.core.graph.PartColumn;
import io.akkord.core.message.Completions;
import io.akkord.core.message.Failure;
import io.akkord.core.message.ToWorker;
import io.akkord.core.worker.slots.Bundle;
import io.akkord.core.worker.state.BodyWait;
import io.akkord.core.worker.state.Outcome;
import io.akkord.core.worker.state.RunningBody;
import io.akkord.core.worker.state.TaskRow;
import io.akkord.simulation.check.Invariant;
import io.akkord.simulation.check.SimTask.Kind;
import io.akkord.simulation.check.Value;
import io.akkord.simulation.engine.SimRandom;
import io.akkord.simulation.scenario.Plan;
import io.akkord.simulation.workflow.Ending;
import io.akkord.simulation.workflow.WorkflowRules;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Runs bodies, as many at a time as there are slots. A body takes its inputs from the store and puts its result there. */
final class SimSlots {

    private static final byte[] NOTHING = {};

    /** Looks of a slot for something to do in its bundle. */
    private static final int LOOKS = 3;

    /** One body that runs; ends when it is run by the clock. */
    private final class Body implements Runnable {
        final TaskRow row;
        final long number;
        final long nanos;
        final long since = cluster.time().now();
        final Bundle.@Nullable Share share;
        final boolean throwsAtOnce = isBroken;
        boolean stopped;
        boolean awaitsStore;

        Body(TaskRow row, Bundle.@Nullable Share share, long number, long nanos) {
            this.row = row;
            this.share = share;
            this.number = number;
            this.nanos = nanos;
        }

        @Override
        public void run() {
            end(this);
        }
    }

    private final SimCluster cluster;
    private final SimWorker worker;
    private final SimPort port;
    private final List<Body> bodies = new ArrayList<>();

    private final SlotChecks checks;
    private int busy;
    private int slowness = 1;
    private boolean isBroken;

    SimSlots(SimCluster cluster, SimWorker worker, SimPort port) {
        this.cluster = cluster;
        this.worker = worker;
        this.port = port;
        this.checks = new SlotChecks(cluster, worker, port);
    }

    void slowDown(int factor) {
        slowness = factor;
    }

    void breakDown() {
        isBroken = true;
    }

    private World worldOf(TaskRow row) {
        return cluster.world(row.graphId());
    }

    /** Each free slot takes what is next. */
    void fill() {
        if (worker.isOccupied()) {
            return;
        }
        while (busy < worker.spec().slots()) {
            Bundle.Share share = cluster.plan().bundles() ? worker.core().join(Long.MAX_VALUE, 1) : null;
            TaskRow row = share == null ? worker.core().take() : share.present();
            if (row == null) {
                return;
            }
            give(row, share);
        }
    }

    private void give(TaskRow row, Bundle.@Nullable Share share) {
        checks.given(row);
        for (TaskRow given : cluster.seams().given(row)) {
            busy++;
            begin(given, share);
        }
    }

    /** A slot looks for its next task in a bundle, and leaves it after some looks in vain. */
    private void goOn(Bundle.Share share, int looks) {
        TaskRow next = share.take();
        if (next != null) {
            busy--;
            give(next, share);
        } else if (looks > 0 && !share.isOver()) {
            worker.hostAfter(cluster.delay(20 * SimRandom.MICRO, 0), () -> goOn(share, looks - 1));
        } else {
            worker.hostAfter(cluster.delay(5 * SimRandom.MICRO, 0), () -> {
                worker.core().left(share);
                busy--;
                fill();
            });
        }
    }

    /** A body may take no notice. Its end is reported all the same. */
    void stop(TaskRow row) {
        for (Body body : bodies) {
            body.stopped |= body.row == row;
        }
    }

    List<RunningBody> running(long leastMicros) {
        List<RunningBody> running = new ArrayList<>();
        for (Body body : bodies) {
            long micros = (cluster.time().now() - body.since) / SimRandom.MICRO;
            if (micros >= leastMicros) {
                running.add(new RunningBody(body.row, micros));
            }
        }
        return running;
    }

    Map<String, String> storeWaits() {
        return bodies.stream()
                .filter(body -> body.awaitsStore)
                .findFirst()
                .map(body -> Map.of(body.row.graphId(), "it refuses writes"))
                .orElse(Map.of());
    }

    private List<TaskRow> running() {
        List<TaskRow> rows = new ArrayList<>(bodies.size());
        for (Body body : bodies) {
            rows.add(body.row);
        }
        return rows;
    }

    @SuppressWarnings("ReferenceEquality")
    private void begin(TaskRow row, Bundle.@Nullable Share share) {
        World world = worldOf(row);
        int task = row.task();
        boolean impure = world.tasks().kind(task).isImpure();
        WorkflowRules workflow = world.workflow();
        long number = workflow != null
                ? 0
                : Value.begin(world.tasks(), task, impure ? cluster.dice().bits() | 1 : 0);
        int[] read = row.inputs();
        BodyWait waited = row.waited;
        if (waited != null) {
            ToWorker.Answer answer = Objects.requireNonNull(waited.answer);
            boolean reads = answer.failure().isEmpty();
            if (waited.body instanceof SimWait body) {
                if (body.needsAnswer() && !reads) {
                    finish(() -> worker.core().failed(row, port.failure(row, "its call failed"), false));
                    return;
                }
                number = body.number();
                reads = body.needsAnswer();
            }
            read = reads ? new int[] {answer.result()} : new int[0];
        }
        for (int i = 0; i < read.length; i++) {
            int input = read[i];
            int part = waited == null ? row.part(i) : PartColumn.WHOLE;
            Object bundled = share == null ? Bundle.ABSENT : share.input(input);
            Value found = bundled == Bundle.ABSENT ? port.read(world.name(), input, part) : (Value) bundled;
            if (found == null) {
                inputGone(row, input);
                return;
            }
            number = workflow != null ? 0 : Value.mix(number, checked(world, task, input, part, found));
        }
        checks.begins(row, this::running);
        world.held().begins(row, read);
        if (workflow != null) {
            number = workflow.begin(row, cluster.time().wallMillis());
        }
        Body body = new Body(row, share, number, isBroken ? 0 : slowness * duration(world, task));
        bodies.add(body);
        if (!cluster.plan().isExact()) {
            world.blame().begun(worker.id(), task, row.attempt());
        }
        world.statistics().started(task, worker.number());
        cluster.observer().began(worker.number(), row);
        worker.after(body.nanos, body);
    }

    /** The number of the whole input. */
    private long checked(World world, int task, int input, int part, Value found) {
        Value expected = new Value(world.oracle().expected(input), 0);
        require(
                Invariant.RESULT_IS_RIGHT,
                found.number() == port.part(world.name(), input, expected, part).number(),
                () -> "task " + task + " reads a wrong result of " + input);
        return expected.number();
    }

    /** Where stragglers are copied there are some: one body in twenty takes twenty times as long, up to five seconds. */
    private long duration(World world, int task) {
        long most = world.tasks().runNanos(task);
        if (cluster.plan().pace() != Plan.Pace.LIVELY) {
            return most;
        }
        long usual = most / 2 + cluster.dice().nanos(most / 2);
        boolean straggles =
                cluster.plan().options().speculation() > 0 && cluster.dice().chance(0.05);
        return straggles ? Math.max(usual, Math.min(20 * usual, 5 * SimRandom.SECOND)) : usual;
    }

    private void inputGone(TaskRow row, int input) {
        require(
                Invariant.RESULT_IS_HELD,
                worldOf(row).resultsMayVanish(),
                () -> "task " + row.task() + " starts without its input " + input);
        finish(() -> worker.core().inputGone(row, input));
    }

    /** The shell is told a little later than the slot is free. */
    private void finish(Runnable tell) {
        worker.hostAfter(cluster.delay(50 * SimRandom.MICRO, 0), tell);
        worker.hostAfter(0, () -> {
            busy--;
            fill();
        });
    }

    /** Another process takes its place after a while, under another name. */
    private void kill() {
        SimTrace.log(cluster, () -> worker.id() + " is killed by its task");
        worker.die();
        cluster.time().after(cluster.dice().nanos(SimRandom.SECOND), cluster::addWorker);
    }

    private void end(Body body) {
        World world = worldOf(body.row);
        if (world.tasks().kind(body.row.task()) == Kind.DEADLY) {
            kill();
            return;
        }
        body.awaitsStore = !body.stopped
                && body.row.mustBeDurable()
                && world.checkpoints().refusesWritesAt(cluster.time().now());
        if (body.awaitsStore) {
            worker.after(100 * SimRandom.MILLI, body);
            return;
        }
        bodies.remove(body);
        if (body.row.permit != null) {
            body.row.permit.end();
        }
        TaskRow row = body.row;
        Kind kind = world.tasks().kind(row.task());
        Ending ending = ending(body, kind);
        BodyWait wait = ending.waits();
        Failure failure = ending.failure();
        cluster.observer().ended(worker.number(), row, failure != null);
        if (body.stopped && cluster.dice().chance(0.5)) {
            finish(() -> worker.core().failed(row, port.failure(row, "interrupted"), true));
        } else if (wait != null) {
            finish(() -> worker.core().waits(row, wait));
        } else if (failure != null) {
            finish(() -> worker.core().failed(row, failure, ending.isRetriable()));
        } else {
            Value value = value(body, kind);
            Outcome outcome = outcome(body, value);
            world.statistics().ended(row.task());
            if (body.share != null && body.share.end(outcome, value)) {
                goOn(body.share, LOOKS);
                return;
            }
            port.results().put(world.key(row.task()), value);
            if (cluster.plan().isExact()) {
                busy--;
                succeed(row, outcome);
                worker.askFlush();
            } else {
                finish(() -> succeed(row, outcome));
            }
        }
    }

    /** The slot goes on by itself with what is ready, if it may; now and then it leaves that to the worker. */
    private void succeed(TaskRow row, Outcome outcome) {
        worker.core().succeeded(row, outcome);
        boolean goesOn = cluster.plan().isExact() || cluster.dice().chance(0.7);
        TaskRow next = goesOn && !worker.isOccupied() ? worker.core().takeNext() : null;
        if (next != null) {
            give(next, null);
        }
    }

    private Ending ending(Body body, Kind kind) {
        TaskRow row = body.row;
        World world = worldOf(row);
        if (body.throwsAtOnce) {
            world.journal().rules().threwOnBrokenWorker(row.task());
            world.blame().threwOnBrokenWorker(row.task());
            return Ending.failing(port.failure(row, "a broken worker failed"), true);
        }
        WorkflowRules workflow = world.workflow();
        if (workflow != null) {
            return workflow.end(
                    row, worker.isUpgraded(world), message -> worker.core().tells(row, message));
        }
        BodyWait wait = SimWait.next(world, worker, row, body.number);
        if (wait != null) {
            return Ending.waiting(wait);
        }
        boolean fails = kind == Kind.FAILING
                || (kind == Kind.BRITTLE && row.attempt() > 1)
                || (kind == Kind.FLAKY && row.failures() == 0);
        return fails ? Ending.failing(port.failure(row, "failed"), kind != Kind.BRITTLE) : Ending.RETURNS;
    }

    private Value value(Body body, Kind kind) {
        World world = worldOf(body.row);
        int task = body.row.task();
        Value value = new Value(body.number, world.tasks().bytes(task));
        if (kind.isImpure()) {
            value = world.checkpoints().first(task, value);
            world.oracle().impureRan(task, value);
        }
        return value;
    }

    private Outcome outcome(Body body, Value value) {
        World world = worldOf(body.row);
        TaskRow row = body.row;
        int task = row.task();
        byte[] growth = world.tasks().growth(task);
        boolean inline = growth.length > 0 || value.bytes() <= cluster.plan().inlineLimit();
        byte place = inline ? Completions.INLINE : row.mustBeDurable() ? Completions.CHECKPOINT : Completions.HELD;
        if (place == Completions.CHECKPOINT) {
            world.checkpoints().write(task, value);
        }
        return new Outcome(
                cluster.time().wallMillis() * 1000,
                (int) Math.min(body.nanos / SimRandom.MICRO, Integer.MAX_VALUE),
                0,
                value.bytes(),
                value.digest(),
                place,
                growth.length > 0 ? growth : inline ? value.encode(world.tasks().encodedBytes(task)) : NOTHING);
    }
}
