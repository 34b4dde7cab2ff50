package io.akkord.samples.endurance;

import io.akkord.api.GraphFilter;
import io.akkord.api.GraphStatus;
import io.akkord.api.Results;
import io.akkord.api.Session;
import io.akkord.samples.chaos.FaultLog;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;

/** The violations of a run, which are logged as they are found. Safe for use by several threads. */
final class Findings {

    /** A job that is overdue for so long has stalled. No fault lasts a third of that time. */
    static final int STALL_SECONDS = 300;

    private final FaultLog log;
    private final Set<String> wrong = new LinkedHashSet<>();
    private final Set<String> stalled = new LinkedHashSet<>();

    Findings(FaultLog log) {
        this.log = log;
    }

    synchronized void addWrong(Collection<String> violations) {
        violations.stream().filter(wrong::add).forEach(violation -> log.say("wrong: " + violation));
    }

    synchronized void addStall(String violation) {
        if (stalled.add(violation)) {
            log.say("stalled: " + violation);
        }
    }

    /** Logs what the product has reported and is no violation. */
    void warn(String warning) {
        log.say(warning);
    }

    /** No program of the run has a fault, so a failed graph is a wrong outcome. */
    void addFailedGraphs(Session session) {
        addWrong(Results.await(session.graphs(GraphFilter.ALL.withStates(GraphStatus.State.FAILED))).stream()
                .map(graph -> "the graph " + graph.id() + " has failed: "
                        + graph.message().orElse(""))
                .toList());
    }

    /** Waits for a condition, and returns false after noting a stall if it does not come true. */
    boolean await(String what, Callable<Boolean> condition) throws Exception {
        double start = log.seconds();
        while (!condition.call()) {
            if (log.seconds() - start > STALL_SECONDS) {
                addStall("waited in vain until " + what);
                return false;
            }
            TimeUnit.SECONDS.sleep(1);
        }
        return true;
    }

    synchronized List<String> wrong() {
        return List.copyOf(wrong);
    }

    synchronized List<String> stalled() {
        return List.copyOf(stalled);
    }
}
