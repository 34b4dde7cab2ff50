package io.akkord.core.supervisor.host;

import io.akkord.api.GraphId;
import io.akkord.core.access.Quota;
import io.akkord.core.access.Users;
import io.akkord.core.graph.Provenance;
import io.akkord.core.quota.Usage;
import io.akkord.core.supervisor.Summaries;
import io.akkord.core.supervisor.state.GraphView;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Tells what a graph takes, if its owner has a quota. For its supervisor's thread. */
public final class UsageMeter {
    /** Larger graphs are measured less often, so that only this many tasks are visited in a second. */
    public static final int TASKS_A_SECOND = 250_000;

    private final GraphId id;
    private final GraphView state;
    private final Users users;
    private final Consumer<Usage> catalogue;

    /** Known with the graph's first task. */
    private @Nullable String owner;

    private Quota quota = Quota.NONE;
    private long storedBytes;
    private int secondsToNextSum;
    private boolean hasReported;

    public UsageMeter(GraphId id, GraphView state, Users users, Consumer<Usage> catalogue) {
        this.id = id;
        this.state = state;

        this.users = users;
        this.catalogue = catalogue;
    }

    public void beforeDecision() {
        if (owner == null && !users.byName().isEmpty() && state.graph().operationCount() > 0) {
            owner = Summaries.provenance(state).map(Provenance::owner).orElse("");
            quota = users.quotaOf(owner);
        }
    }

    public void afterDecision() {
        if (!hasReported && !quota.equals(Quota.NONE) && !state.isEnded()) {
            report();
        }
    }

    public void eachSecond() {
        if (quota.equals(Quota.NONE) || state.isEnded()) {
            return;
        }
        if (--secondsToNextSum < 0) {
            storedBytes = Summaries.storedBytes(state);
            secondsToNextSum = state.tasks().count() / TASKS_A_SECOND;
        }
        report();
    }

    /** To be told before the graph leaves the catalogue, which then records both together. */
    public void ended() {
        beforeDecision();
        if (!quota.equals(Quota.NONE)) {
            storedBytes = Summaries.storedBytes(state);
            report();
        }
    }

    private void report() {
        hasReported = true;
        catalogue.accept(new Usage(id.value(), String.valueOf(owner), storedBytes, state.isEnded()));
    }
}
