package io.akkord.actors.statistics;

import akka.actor.typed.ActorSystem;
import io.akkord.execution.clock.AwakeClock;

/** What one supervisor tells of its journal. */
public final class JournalMeter {
    private final Statistics statistics;

    public JournalMeter(ActorSystem<?> system) {
        this.statistics = Statistics.get(system);
        statistics.supervisors.incrementAndGet();
        statistics.gaps.replayBegins(this, AwakeClock.nanoTime());
    }

    public void replayed() {
        statistics.gaps.replayEnds(this);
    }

    public void writes() {
        if (statistics.isKept()) {
            statistics.journal().begun(this);
        }
    }

    public void committed() {
        if (statistics.isKept()) {
            statistics.journal().committed(this);
        }
    }

    /** It counts as damaged until the supervisor stops. */
    public void damaged() {
        statistics.damaged.add(this);
    }

    public void stop() {
        if (statistics.isKept()) {
            statistics.journal().ended(this);
        }
        if (statistics.journal().hasLastFailed()) {
            statistics.gaps.journalFailed(AwakeClock.nanoTime());
        }
        statistics.gaps.replayEnds(this);
        statistics.damaged.remove(this);
    }
}
