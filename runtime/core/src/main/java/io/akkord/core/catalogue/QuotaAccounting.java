package io.akkord.core.catalogue;

import io.akkord.core.catalogue.CatalogueState.Charge;
import io.akkord.core.protocol.CatalogueCommand;
import io.akkord.core.protocol.CatalogueReply;
import io.akkord.core.quota.Accounts;
import io.akkord.core.quota.Usage;
import io.akkord.core.time.Timers;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;

/**
 * Keeps the catalogue's {@link Accounts}, by which the quotas of owners are checked. A graph is charged in the journal
 * when it first reports and when it ends. Its usage in between is not recorded, because its supervisor repeats it.
 */
final class QuotaAccounting {

    private final Accounts accounts = new Accounts();
    private final Map<String, Charge> unrecorded = new LinkedHashMap<>();

    private final Timers timers;

    QuotaAccounting(Timers timers) {
        this.timers = timers;
    }

    void recovered(CatalogueState state) {
        state.charges()
                .forEach((graph, charge) -> accounts.keep(
                        graph, charge.owner(), charge.bytes(), state.open().contains(graph)));
    }

    void admit(CatalogueCommand.AdmitGraph admit) {
        admit.replyTo()
                .tell(new CatalogueReply.Admission(accounts.admit(admit.graph(), admit.owner(), admit.quota(), now())));
    }

    /** @param isEntered whether the catalogue has the graph, or is about to record it */
    void report(CatalogueState state, Usage usage, boolean isEntered) {
        Charge charge = new Charge(usage.owner(), usage.storedBytes());
        Charge recorded = state.charges().get(usage.graph());
        if (isEntered && (recorded == null || (usage.ended() && !recorded.equals(charge)))) {
            unrecorded.put(usage.graph(), charge);
            accounts.keep(usage.graph(), usage.owner(), usage.storedBytes(), !usage.ended());
        }

        accounts.report(usage, now());
    }

    Map<String, Accounts.Use> useByOwner(ToIntFunction<String> slots) {
        return accounts.useByOwner(slots);
    }

    void closed(String graph) {
        accounts.close(graph);
    }

    void gone(String graph) {
        unrecorded.remove(graph);
        accounts.forget(graph);
    }

    /** Withdraws a charge, which would pass to the next graph of the name because an indexed catalogue records no deletions. */
    void release(String graph) {
        unrecorded.put(graph, Charge.NONE);
    }

    void eachSecond() {
        accounts.silent(now()).forEach(accounts::lapse);
    }

    /** Returns the new charges, which must be recorded after the events that open their graphs. */
    List<CatalogueEvent> takeEvents() {
        List<CatalogueEvent> events = CatalogueState.charged(unrecorded);
        unrecorded.clear();
        return events;
    }

    private long now() {
        return timers.nanos() / 1_000_000;
    }
}
