package io.akkord.simulation.cluster;

import io.akkord.simulation.engine.SimRandom;
import io.akkord.simulation.scenario.FaultKind;
import io.akkord.simulation.scenario.FaultRates;
import java.util.List;
import java.util.function.Consumer;

/** Lets things go wrong, until they do no more. */
public final class SimFaults {

    private final World world;
    private final SimRandom dice;
    private final FaultRates troubles;

    public SimFaults(World world) {
        this.world = world;
        this.dice = world.dice().split();
        this.troubles = world.plan().troubles();
    }

    public void start() {
        again(FaultKind.WORKER_CRASH, () -> anyWorker(this::crash));
        again(FaultKind.FREEZE, () -> anyWorker(this::freeze));
        again(FaultKind.CUT_OFF, () -> anyWorker(this::cutOff));
        again(FaultKind.SYSTEM_RESTART, () -> anyWorker(this::restartSystem));
        again(FaultKind.SUPERVISOR_CRASH, world::killSupervisor);
        again(FaultKind.COORDINATOR_CRASH, this::crashCoordinator);
        again(FaultKind.EVERYTHING_CRASH, this::crashEverything);
        again(FaultKind.LEAVE, this::leave);
        again(FaultKind.RESULT_LOSS, () -> anyWorker(this::loseResult));
        again(FaultKind.CHECKPOINT_DAMAGE, () -> world.checkpoints().damageOne(dice));
        again(
                FaultKind.STORE_OUTAGE,
                () -> world.checkpoints().refuseWritesUntil(world.time().now() + 2 * SimRandom.SECOND));
        again(FaultKind.STANDSTILL, this::freezeCoordinator);
        again(FaultKind.PARTING, this::part);
        again(FaultKind.NEIGHBOUR, () -> anyWorker(this::occupy));
        world.code().start(this::restartSome);
        world.time().after(world.plan().faultsUntil(), world::calmDown);
    }

    /** Events are held so briefly that a question or a crash would seldom meet them by chance. */
    void whileEventsAreHeld() {
        Runnable question = world.requests()::askAnything;
        Runnable nothing = () -> {};
        Runnable crash = dice.<Runnable>oneOf(
                troubles.has(FaultKind.SUPERVISOR_CRASH) ? world::killSupervisor : nothing,
                troubles.has(FaultKind.WORKER_CRASH) ? () -> anyWorker(this::crash) : nothing);
        world.time()
                .after(
                        dice.nanos(dice.oneOf(1, 10) * SimRandom.MILLI),
                        () -> dice.oneOf(question, nothing, world.isCalm() ? nothing : crash)
                                .run());
    }

    private void again(FaultKind kind, Runnable fault) {
        if (troubles.has(kind)) {
            world.time().after(dice.nanos(troubles.mean(kind)), () -> {
                if (!world.isCalm()) {
                    SimTrace.log(world, () -> "fault");
                    fault.run();
                    again(kind, fault);
                }
            });
        }
    }

    private void anyWorker(Consumer<SimWorker> fault) {
        List<SimWorker> live = world.liveWorkers();
        if (!live.isEmpty()) {
            fault.accept(dice.oneOf(live));
        }
    }

    private long pause() {
        return dice.nanos(dice.oneOf(50 * SimRandom.MILLI, 2 * SimRandom.SECOND, 6 * SimRandom.SECOND));
    }

    /** Another process takes its place after a while, under another name. */
    private void crash(SimWorker worker) {
        SimTrace.log(world, () -> worker.id() + " dies");
        worker.die();
        world.time().after(pause(), world.cluster()::addWorker);
    }

    /** All of them, or all but one, which stays with what it has. */
    private void restartSome() {
        world.liveWorkers().stream().skip(world.plan().seed() % 2).forEach(this::crash);
    }

    /** One at a time, and only if another one stays. Another process takes its place after a while. */
    private void leave() {
        List<SimWorker> live = world.liveWorkers();
        boolean others = live.stream().filter(SimWorker::isLinked).count() > 1;
        if (others && live.stream().noneMatch(SimWorker::isLeaving)) {
            SimWorker worker = dice.oneOf(live);
            SimTrace.log(world, () -> worker.id() + " is told to leave");
            worker.leave(() -> world.time().after(pause(), world.cluster()::addWorker));
        }
    }

    private void freeze(SimWorker worker) {
        SimTrace.log(world, () -> worker.id() + " freezes");
        worker.freeze();
        world.time().after(pause(), () -> {
            SimTrace.log(world, () -> worker.id() + " thaws");
            worker.thaw();
        });
    }

    /** One worker always stays free, so that tasks have somewhere to go. In every second run, the graph also needs grants meanwhile. */
    private void occupy(SimWorker worker) {
        if (world.plan().seed() % 2 == 1) {
            world.cluster().catalogue().ifPresent(catalogue -> catalogue.otherGraphsWait(dice.chance(0.7)));
        }
        if (!worker.isOccupied()
                && world.liveWorkers().stream()
                                .filter(each -> !each.isOccupied())
                                .count()
                        > 1) {
            SimTrace.log(world, () -> worker.id() + " is occupied");
            worker.occupyFor(dice.nanos(SimRandom.SECOND / 2));
        }
    }

    private void freezeCoordinator() {
        SimCoordinator coordinator = world.coordinator();
        if (coordinator != null && !coordinator.isFrozen()) {
            SimTrace.log(world, () -> "the coordinator stands still");
            coordinator.freeze();
            world.time().after(dice.nanos(dice.oneOf(SimRandom.SECOND, 20 * SimRandom.SECOND)), () -> {
                SimTrace.log(world, () -> "the coordinator goes on");
                world.wakeUps().disturbed(world.time().wallMillis());
                coordinator.thaw();
            });
        }
    }

    private void cutOff(SimWorker worker) {
        worker.cutOff(true);
        world.time().after(pause(), () -> worker.cutOff(false));
    }

    /** Some never see each other again. */
    private void part() {
        List<SimWorker> live = world.liveWorkers();
        if (live.size() > 1) {
            SimWorker one = dice.oneOf(live);
            SimWorker other =
                    dice.oneOf(live.stream().filter(each -> each != one).toList());
            SimTrace.log(world, () -> one.id() + " and " + other.id() + " lose each other");
            world.cluster().partings().part(one.id(), other.id());
            if (dice.chance(0.7)) {
                world.time()
                        .after(
                                dice.nanos(dice.oneOf(2, 20) * SimRandom.SECOND),
                                () -> world.cluster().partings().join(one.id(), other.id()));
            }
        }
    }

    private void restartSystem(SimWorker worker) {
        if (!worker.isFrozen()) {
            worker.startSystem();
        }
    }

    private void crashCoordinator() {
        SimCoordinator coordinator = world.coordinator();
        if (coordinator != null) {
            coordinator.die();
            world.time().after(pause(), () -> {
                world.wakeUps().disturbed(world.time().wallMillis());
                world.cluster().startCoordinator(0);
            });
        }
    }

    private void crashEverything() {
        if (world.coordinator() != null) {
            world.liveWorkers().forEach(this::crash);
            crashCoordinator();
        }
    }

    private void loseResult(SimWorker worker) {
        int[] held = worker.port().results().tasks();
        if (held.length > 0) {
            int lost = held[dice.between(0, held.length - 1)];
            SimTrace.log(world, () -> worker.id() + " loses the result of " + lost);
            worker.port().results().lose(lost);
        }
    }
}
