package io.akkord.core.catalogue;

import io.akkord.core.protocol.CatalogueCommand;
import io.akkord.core.protocol.CatalogueReply;
import io.akkord.core.space.RetentionPolicy;
import io.akkord.core.time.Timers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Knows which graphs are open and which have ended. It keeps waking the open graphs that are not passivated, so that a supervisor
 * that has stopped comes back, and it has ended graphs pruned according to the retention policy.
 */
public final class Catalogue {
    /** The number of graphs that are pruned together. */
    public static final int PRUNING_BATCH = 256;

    private static final Duration TICK = Duration.ofSeconds(1);

    private final CatalogueState state;
    private final RetentionPolicy retention;
    private final Timers timers;
    private final CatalogueHost host;
    private final QuotaAccounting quotas;
    private final CatalogueWriter writer;
    private final GraphWaker waker;
    private final SlotAllocation slots;
    private final CataloguePruning pruning;
    private final NameExpiry names;
    private final GraphRegister register;
    private Optional<CatalogueReply> refusal = Optional.empty();

    /** @param state the result of replaying the catalogue's history */
    public Catalogue(CatalogueState state, RetentionPolicy retention, Timers timers, CatalogueHost host) {
        this.state = state;
        this.retention = retention;
        this.timers = timers;
        this.host = host;
        this.quotas = new QuotaAccounting(timers);
        this.writer = new CatalogueWriter(state, retention, host, quotas);
        this.waker = new GraphWaker(state.open(), timers, host);
        this.slots = new SlotAllocation(timers, host, waker);
        this.pruning = new CataloguePruning(host, retention);
        this.names = new NameExpiry(host, retention);
        this.register = new GraphRegister(state, writer, quotas, timers, host);
        timers.after(TICK, this::tick);
    }

    /**
     * Takes the graphs from the journal's index. This comes before {@link #start}, unless the catalogue is damaged.
     *
     * @param ended in the order in which they ended
     */
    public void load(List<String> open, Map<String, CatalogueState.Closed> ended) {
        boolean hasRecordedGraphs = state.size() > 0;
        state.take(open, ended);

        if (!state.isIndexed()) {
            writer.switchToIndex(timers.wallMillis(), hasRecordedGraphs);
        }
    }

    /** From now on the catalogue only wakes the graphs that it knows. It accepts, lists and prunes none. */
    public void damaged(String message) {
        refusal = Optional.of(new CatalogueReply.Unusable(message));
    }

    /** Wakes the unfinished graphs at once. It must be called before the first command or timer. */
    public void start() {
        quotas.recovered(state);
        if (!state.open().isEmpty()) {
            slots.recover();
        }
        waker.start();
    }

    /** Returns false if the command is not meant for the catalogue itself. */
    public boolean handle(CatalogueCommand command) {
        switch (command) {
            case CatalogueCommand.EnterGraph enter ->
                refusal.ifPresentOrElse(enter.replyTo()::tell, () -> enter(enter));
            case CatalogueCommand.LeaveGraph leave -> {
                leave(leave);
                slots.release(leave.graph());
            }
            case CatalogueCommand.GraphAwake(var graph) -> waker.awake(graph);
            case CatalogueCommand.GraphAsleep(var graph) -> {
                slots.unpark(graph);
                waker.stopped(graph);
            }
            case CatalogueCommand.WakeLater(var graph, var wallMillis) -> waker.passivated(graph, wallMillis);
            case CatalogueCommand.GraphGone(var graph) -> forget(graph);
            case CatalogueCommand.GraphStays(var graph) -> pruning.stays(graph);
            case CatalogueCommand.ListGraphs(var replyTo) ->
                flush(() -> replyTo.tell(refusal.orElseGet(this::listing)));
            case CatalogueCommand.AdmitGraph admit -> quotas.admit(admit);
            case CatalogueCommand.ReportUsage(var usage) -> quotas.report(state, usage, isOpen(usage.graph()));
            case CatalogueCommand.ToArbiter _,
                    CatalogueCommand.ClaimSlots _,
                    CatalogueCommand.QueueGraph _,
                    CatalogueCommand.ReleaseSlots _,
                    CatalogueCommand.Local _ -> {
                return slots.handle(command);
            }
        }
        return true;
    }

    private boolean isOpen(String graph) {
        return refusal.isEmpty() && register.isOpen(graph);
    }

    private void enter(CatalogueCommand.EnterGraph enter) {
        waker.awake(enter.graph());
        register.open(enter.graph());
        enter.replyTo().tell(new CatalogueReply.Entered(enter.graph()));
    }

    private void leave(CatalogueCommand.LeaveGraph leave) {
        quotas.closed(leave.graph());
        if (!retention.keepsEveryHistory()
                && refusal.isEmpty()
                && !isOpen(leave.graph())
                && !state.closed().containsKey(leave.graph())) {
            // A supervisor has crashed after the graph's end without ever having entered it, and it must still be
            // pruned.
            register.open(leave.graph());
        }
        if (isOpen(leave.graph())) {
            waker.stopped(leave.graph());
            register.close(new CatalogueEvent.GraphClosed(leave.graph(), leave.outcome(), leave.endedMillis()));
        }
    }

    private void forget(String graph) {
        pruning.gone(graph);
        quotas.gone(graph);
        if (refusal.isEmpty()) {
            register.forget(new CatalogueEvent.GraphForgotten(graph, timers.wallMillis()));
        }
    }

    private CatalogueReply listing() {
        return new CatalogueReply.Listing(
                List.copyOf(state.open()), List.copyOf(state.closed().keySet()));
    }

    /** Runs the callback when everything that the catalogue has been told is durable. */
    public void flush(Runnable then) {
        register.flush(then);
    }

    /** Prunes as many expired graphs as one tick would, and runs the callback when they have all answered. */
    public void pruneNow(Runnable then) {
        flush(() -> pruning.now(state, timers.wallMillis(), then));
    }

    /** Prunes all expired graphs without a rate limit, which suits a journal whose deletions cost nothing. */
    public void pruneAll() {
        flush(() -> pruning.all(state, timers.wallMillis()));
    }

    private void tick() {
        timers.after(TICK, this::tick);
        quotas.eachSecond();
        slots.eachSecond();
        if (retention.keepsEveryHistory() && state.closed().size() > 2 * CatalogueWriter.CLOSED_KEPT) {
            state.trim(CatalogueWriter.CLOSED_KEPT);
        }
        register.tick(() -> {
            host.onTick(state.open().size(), quotas.useByOwner(slots::usedBy));
            waker.eachSecond();
            names.eachSecond(timers.wallMillis());
            if (refusal.isEmpty()) {
                pruning.eachSecond(state, timers.wallMillis());
            }
        });
    }
}
