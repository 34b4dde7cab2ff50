package io.akkord.core.catalogue;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Which graphs are open, which are closed and still there, and who may write. Once the catalogue {@linkplain #isIndexed
 * is indexed}, the graphs come from the index of the journal and are not part of its own history. Not safe for use by
 * several threads.
 */
public final class CatalogueState {

    /**
     * A graph that has ended.
     *
     * @param outcome how
     * @param endedMillis when, by the wall clock
     */
    public record Closed(String outcome, long endedMillis) {}

    /** What a graph counts for against the quota of its owner. */
    public record Charge(String owner, long bytes) {

        /** Withdraws the charge of a graph that was deleted. */
        public static final Charge NONE = new Charge("", 0);
    }

    /** Graphs in one event of a restatement, so that it stays below a megabyte. */
    private static final int GRAPHS_AN_EVENT = 4096;

    private final Map<String, Long> open = new LinkedHashMap<>();
    private final Map<String, Closed> closed = new LinkedHashMap<>();
    private final Map<String, Charge> charges = new LinkedHashMap<>();
    private long epoch;
    private String node = "";
    private int eventsSinceRestated;
    private OptionalLong indexedMillis = OptionalLong.empty();

    /** Applies the next fact. */
    public void apply(CatalogueEvent event) {
        eventsSinceRestated++;
        note(event);
    }

    /** Applies a fact that is not recorded in the catalogue's history, because the index has it. */
    public void note(CatalogueEvent event) {
        switch (event) {
            case CatalogueEvent.CatalogueIndexed(var wallMillis) -> indexedMillis = OptionalLong.of(wallMillis);
            case CatalogueEvent.GraphOpened(var id, var wallMillis) -> {
                open.put(id, wallMillis);
                closed.remove(id);
            }
            case CatalogueEvent.GraphClosed(var id, var outcome, var wallMillis) -> {
                open.remove(id);
                close(id, new Closed(outcome, wallMillis));
            }
            case CatalogueEvent.GraphForgotten(var id, var _) -> {
                open.remove(id);
                closed.remove(id);
                charges.remove(id);
            }
            case CatalogueEvent.GraphsCharged charged -> charge(charged);
            case CatalogueEvent.CatalogueStarted started -> {
                epoch = started.epoch();
                node = started.node();
            }
            case CatalogueEvent.CatalogueRestated restated -> restate(restated);
        }
    }

    private void charge(CatalogueEvent.GraphsCharged charged) {
        for (int i = 0; i < charged.ids().size(); i++) {
            String id = charged.ids().get(i);
            Charge charge = new Charge(charged.owners().get(i), charged.bytes()[i]);
            if (charge.equals(Charge.NONE)) {
                charges.remove(id);
            } else if (isIndexed() || open.containsKey(id) || closed.containsKey(id)) {
                charges.put(id, charge);
            }
        }
    }

    /** The graph closed last is the last one. */
    private void close(String id, Closed how) {
        closed.remove(id);
        closed.put(id, how);
    }

    private void restate(CatalogueEvent.CatalogueRestated restated) {
        if (restated.part() == 0) {
            if (!isIndexed()) {
                open.clear();
                closed.clear();
            }
            charges.clear();
            eventsSinceRestated = 0;
        }
        epoch = restated.epoch();
        for (int i = 0; i < restated.open().size(); i++) {
            open.put(restated.open().get(i), restated.openMillis()[i]);
        }
        for (int i = 0; i < restated.closed().size(); i++) {
            close(restated.closed().get(i), new Closed(restated.outcomes().get(i), restated.closedMillis()[i]));
        }
    }

    /** Whether the index of the journal says which graphs there are. */
    public boolean isIndexed() {
        return indexedMillis.isPresent();
    }

    /**
     * Replaces the graphs by those of the index.
     *
     * @param ended in the order in which they ended
     */
    public void take(List<String> opened, Map<String, Closed> ended) {
        Long unknownMillis = 0L;
        open.clear();
        opened.forEach(graph -> open.put(graph, unknownMillis));
        closed.clear();
        closed.putAll(ended);
        charges.keySet().removeIf(graph -> !open.containsKey(graph) && !closed.containsKey(graph));
    }

    /** Forgets all closed graphs but the last ones and those that are charged. */
    public void trim(int mostClosed) {
        Iterator<String> oldestFirst = closed.keySet().iterator();
        for (int excess = closed.size() - mostClosed; excess > 0; excess--) {
            if (!charges.containsKey(oldestFirst.next())) {
                oldestFirst.remove();
            }
        }
    }

    /** The open graphs. */
    public Set<String> open() {
        return open.keySet();
    }

    /** The closed graphs that are not forgotten, in the order in which they were closed. */
    public Map<String, Closed> closed() {
        return closed;
    }

    /** Of the graphs whose owners have a quota. */
    public Map<String, Charge> charges() {
        return charges;
    }

    /** Number of the catalogue's last life; 0 if none has begun that counted. */
    public long epoch() {
        return epoch;
    }

    /** Where the last life was; empty if that is not known. */
    public String node() {
        return node;
    }

    /** Events that a restatement would make superfluous. */
    public int eventsSinceRestated() {
        return eventsSinceRestated;
    }

    /** How many events a restatement takes at most to pay for itself. */
    public int size() {
        return isIndexed() ? charges.size() : open.size() + closed.size();
    }

    /**
     * The same state as events that a history may begin with.
     *
     * @param mostClosed how many closed graphs are kept in it, the last ones; those that are charged are kept too
     */
    public List<CatalogueEvent> restated(int mostClosed) {
        List<String> openIds = isIndexed() ? List.of() : List.copyOf(open.keySet());
        List<String> all = isIndexed() ? List.of() : List.copyOf(closed.keySet());
        List<String> closedIds = IntStream.range(0, all.size())
                .filter(i -> all.size() - i <= mostClosed || charges.containsKey(all.get(i)))
                .mapToObj(all::get)
                .toList();
        int longest = Math.max(openIds.size(), closedIds.size());
        int parts = Math.max(1, (longest + GRAPHS_AN_EVENT - 1) / GRAPHS_AN_EVENT);
        List<CatalogueEvent> events = new ArrayList<>();
        for (int part = 0; part < parts; part++) {
            events.add(part(part, parts, piece(openIds, part), piece(closedIds, part)));
        }
        indexedMillis.ifPresent(millis -> events.add(new CatalogueEvent.CatalogueIndexed(millis)));
        events.addAll(charged(charges));
        return events;
    }

    /** The events that say this of graphs; none of none. */
    public static List<CatalogueEvent> charged(Map<String, Charge> byGraph) {
        List<String> ids = List.copyOf(byGraph.keySet());
        List<CatalogueEvent> events = new ArrayList<>();
        for (int part = 0; part * GRAPHS_AN_EVENT < ids.size(); part++) {
            List<Charge> some = piece(ids, part).stream().map(byGraph::get).toList();
            events.add(new CatalogueEvent.GraphsCharged(
                    piece(ids, part),
                    some.stream().map(Charge::owner).toList(),
                    some.stream().mapToLong(Charge::bytes).toArray()));
        }
        return events;
    }

    private static List<String> piece(List<String> ids, int part) {
        int from = Math.min(ids.size(), part * GRAPHS_AN_EVENT);
        return ids.subList(from, Math.min(ids.size(), from + GRAPHS_AN_EVENT));
    }

    private CatalogueEvent.CatalogueRestated part(int part, int parts, List<String> openIds, List<String> closedIds) {
        List<Closed> ends = closedIds.stream().map(closed::get).toList();
        return new CatalogueEvent.CatalogueRestated(
                part,
                parts,
                epoch,
                openIds,
                openIds.stream().mapToLong(open::get).toArray(),
                closedIds,
                ends.stream().map(Closed::outcome).toList(),
                ends.stream().mapToLong(Closed::endedMillis).toArray());
    }
}
