package io.akkord.core.quota;

import io.akkord.core.access.Quota;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * What the graphs of each owner take. A graph counts from its admission on. It lapses when nothing is heard of it, unless the catalogue
 * keeps it.
 */
public final class Accounts {

    /** Supervisors report each second. */
    static final long LAPSE_MILLIS = 30_000;

    private static final class Account {

        int open;
        long bytes;
    }

    /** What the graphs of one owner take now. */
    public record Use(int slots, int openGraphs, long storedBytes) {
        public static final Use NONE = new Use(0, 0, 0);
    }

    private record Charge(Account account, long bytes, boolean open, boolean kept) {}

    private final Map<String, Account> byOwner = new HashMap<>();
    private final Map<String, Charge> byGraph = new HashMap<>();
    /** Of graphs that have not lapsed; the longest silent first. */
    private final Map<String, Long> heardMillis = new LinkedHashMap<>();

    /** Counts a graph that is about to be submitted, or says why not. One that counts already may be submitted again. */
    public Optional<String> admit(String graph, String owner, Quota quota, long nowMillis) {
        if (byGraph.containsKey(graph)) {
            return Optional.empty();
        }
        Account account = account(owner);
        String setting = " (akkord.access.users." + owner + ".";
        if (quota.openGraphs() > 0 && account.open >= quota.openGraphs()) {
            return Optional.of(owner + " has " + account.open + " graphs open, and the quota is " + quota.openGraphs()
                    + setting + "open-graphs). Wait for one to end, or cancel one: akkord list --owner " + owner);
        }
        if (quota.storedBytes() > 0 && account.bytes >= quota.storedBytes()) {
            return Optional.of("the graphs of " + owner + " have stored " + account.bytes + " bytes, and the quota is "
                    + quota.storedBytes() + setting + "stored-bytes). Delete some: akkord delete GRAPH");
        }
        put(graph, new Charge(account, 0, true, false));
        heard(graph, nowMillis);
        return Optional.empty();
    }

    /** The catalogue has recorded this of a graph: it counts until it is {@linkplain #forget forgotten}. */
    public void keep(String graph, String owner, long bytes, boolean open) {
        put(graph, new Charge(account(owner), bytes, open, true));
    }

    /** A graph that has ended does not begin to count because somebody looks at it. */
    public void report(Usage usage, long nowMillis) {
        Charge before = byGraph.get(usage.graph());
        if (before == null && usage.ended()) {
            return;
        }
        Account account = account(usage.owner());
        put(usage.graph(), new Charge(account, usage.storedBytes(), !usage.ended(), before != null && before.kept()));
        heard(usage.graph(), nowMillis);
    }

    /** The graph has ended, whether or not its supervisor has reported that. */
    public void close(String graph) {
        Charge charge = byGraph.get(graph);
        if (charge != null) {
            put(graph, new Charge(charge.account(), charge.bytes(), false, charge.kept()));
        }
    }

    /** @param slots gives the slots that an owner uses */
    public Map<String, Use> useByOwner(ToIntFunction<String> slots) {
        Map<String, Use> all = new TreeMap<>();
        byOwner.forEach(
                (owner, account) -> all.put(owner, new Use(slots.applyAsInt(owner), account.open, account.bytes)));
        return all;
    }

    /** The graph is deleted. */
    public void forget(String graph) {
        put(graph, null);
    }

    /** The graphs of which nothing was heard for too long; each is then to {@link #lapse}. */
    public List<String> silent(long nowMillis) {
        return heardMillis.entrySet().stream()
                .takeWhile(heard -> nowMillis - heard.getValue() > LAPSE_MILLIS)
                .map(Map.Entry::getKey)
                .toList();
    }

    public void lapse(String graph) {
        heardMillis.remove(graph);
        Charge charge = byGraph.get(graph);
        put(graph, charge != null && charge.kept() ? charge : null);
    }

    private void heard(String graph, long nowMillis) {
        heardMillis.remove(graph);
        heardMillis.put(graph, nowMillis);
    }

    private Account account(String owner) {
        return byOwner.computeIfAbsent(owner, first -> new Account());
    }

    private void put(String graph, @Nullable Charge charge) {
        Charge before = charge == null ? byGraph.remove(graph) : byGraph.put(graph, charge);
        add(before, -1);
        add(charge, 1);
    }

    private static void add(@Nullable Charge charge, int sign) {
        if (charge != null) {
            charge.account().open += charge.open() ? sign : 0;
            charge.account().bytes += sign * charge.bytes();
        }
    }
}
