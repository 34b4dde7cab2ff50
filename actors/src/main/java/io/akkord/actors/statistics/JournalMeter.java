package io.akkord.actors.statistics;

import akka.actor.typed.ActorSystem;

/** What one supervisor tells of its journal. */
public final class JournalMeter {
    private final Statistics statistics;

    public JournalMeter(ActorSystem<?> system) {
        this.statistics = Statistics.get(system);
        statistics.supervisors.incrementAndGet();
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
        statistics.damaged.remove(this);
    }
}
