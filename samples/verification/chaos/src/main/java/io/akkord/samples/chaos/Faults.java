package io.akkord.samples.chaos;

import io.akkord.samples.chaos.FaultSchedule.Blow;
import io.akkord.samples.chaos.nemesis.Nemesis;
import io.akkord.samples.chaos.nemesis.Nemesis.Fault;
import io.akkord.samples.chaos.stage.Stage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.SplittableRandom;

/** Starts and heals faults as the schedule says. Not safe for use by several threads. */
public final class Faults {

    /** A fault that waits for its end. */
    private record Open(double until, Blow blow, Fault fault) {}

    private static final int PATIENCE_SECONDS = 30;

    private final int patienceSeconds;
    private final Stage stage;
    private final FaultLog log;
    private final List<Blow> waiting = new ArrayList<>();
    private final PriorityQueue<Open> open = new PriorityQueue<>(Comparator.comparingDouble(Open::until));

    /** @param patienceSeconds a fault that finds no target for so long is left out */
    Faults(FaultSchedule schedule, int patienceSeconds, Stage stage, FaultLog log) {
        this.patienceSeconds = patienceSeconds;
        this.stage = stage;
        this.log = log;
        waiting.addAll(schedule.blows());
    }

    /** Draws faults that start and end within the given time. */
    public static Faults draw(
            long seed, int seconds, int everySeconds, List<Nemesis> kinds, Stage stage, FaultLog log) {
        return new Faults(FaultSchedule.draw(seed, seconds, everySeconds, kinds), PATIENCE_SECONDS, stage, log);
    }

    /** Does what is due. */
    public void look() {
        double now = log.seconds();
        while (!open.isEmpty() && open.element().until() <= now) {
            heal(open.remove());
        }
        List<Blow> due =
                waiting.stream().filter(blow -> blow.atSeconds() <= now).toList();
        due.forEach(blow -> start(blow, now));
    }

    private void start(Blow blow, double now) {
        Optional<Fault> started = blow.nemesis().start(stage, new SplittableRandom(blow.seed()));
        if (started.isPresent()) {
            log.fault(blow.nemesis().kind(), started.get().what(), blow.seconds());
            open.add(new Open(now + blow.seconds(), blow, started.get()));
            waiting.remove(blow);
        } else if (now > blow.atSeconds() + patienceSeconds) {
            log.say("left out " + blow.nemesis().kind() + ": there was no target for " + patienceSeconds + " s");
            waiting.remove(blow);
        }
    }

    private void heal(Open ended) {
        ended.fault().heal().run();
        log.say("healed " + ended.blow().nemesis().kind() + ": " + ended.fault().what());
    }

    /** Whether every fault has been healed or left out. */
    boolean areOver() {
        return waiting.isEmpty() && open.isEmpty();
    }

    /** Heals everything at once; no more faults come. */
    public void healAll() {
        waiting.clear();
        while (!open.isEmpty()) {
            heal(open.remove());
        }
    }
}
