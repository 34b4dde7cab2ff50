package io.akkord.core.supervisor.state;

import io.akkord.api.internal.bytes.PackedReader;
import io.akkord.api.internal.bytes.PackedWriter;
import io.akkord.core.supervisor.event.GraphEvent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The workers that a graph's journal names, by number, with what is dispatched to each and what each holds. The numbers have gaps
 * where the graph has not used a worker.
 */
public final class WorkerTable {

    /** Numbers may have gaps, so the length of a snapshot does not bound the memory that they take. */
    private static final int MOST_STORED = 1 << 22;

    private final List<String> ids = new ArrayList<>();
    private final Map<String, Integer> numbers = new HashMap<>();
    private final List<String> nodes = new ArrayList<>();
    private final BitSet named = new BitSet();
    private final BitSet adopted = new BitSet();
    private int[] inFlight = new int[4];
    private int[] held = new int[4];
    private int firstKnown;
    private int allInFlight;

    void seen(GraphEvent.WorkerSeen seen) {
        add(seen.worker(), seen.workerId(), seen.node());
    }

    void adopted(GraphEvent.WorkerAdopted event) {
        adopt(event.worker(), event.node());
    }

    void leaving(GraphEvent.WorkerLeaving event) {
        giveUp(event.worker());
    }

    void add(int worker, String id, String node) {
        if (contains(worker)) {
            throw new IllegalStateException("worker number " + worker + " is given twice");
        }
        while (ids.size() <= worker) {
            ids.add("");
            nodes.add("");
        }
        ids.set(worker, id);
        named.set(worker);
        nodes.set(worker, node);
        numbers.putIfAbsent(id, worker);
        if (ids.size() > inFlight.length) {
            inFlight = Arrays.copyOf(inFlight, Math.max(ids.size(), inFlight.length * 2));
            held = Arrays.copyOf(held, inFlight.length);
        }
    }

    /** Workers with lower numbers are not found any more. They get new numbers, and are told to drop what they have of the graph. */
    void forgetBefore(int worker) {
        firstKnown = worker;
        numbers.clear();
        for (int known = worker; known < ids.size(); known++) {
            if (contains(known)) {
                numbers.putIfAbsent(ids.get(known), known);
            }
        }
    }

    int firstKnown() {
        return firstKnown;
    }

    /** A worker may be given tasks from now on. */
    void adopt(int worker, String node) {
        nodes.set(worker, node);
        adopted.set(worker);
    }

    /** A worker is lost. */
    void giveUp(int worker) {
        adopted.clear(worker);
    }

    /** A new life of the supervisor adopts every worker anew. */
    void giveUpAll() {
        adopted.clear();
    }

    /** Whether the worker may be given tasks, as far as the facts say. */
    public boolean isAdopted(int worker) {
        return adopted.get(worker);
    }

    void changeInFlight(int worker, int by) {
        inFlight[worker] += by;
        allInFlight += by;
    }

    void changeHeld(int worker, int by) {
        held[worker] += by;
    }

    /** Tasks that are dispatched to a worker and not finished. */
    public int inFlight(int worker) {
        return worker < inFlight.length ? inFlight[worker] : 0;
    }

    /** Returns the sum of {@link #inFlight(int)} over all workers. */
    public int inFlight() {
        return allInFlight;
    }

    /** Results that a worker is believed to hold. */
    public int held(int worker) {
        return worker < held.length ? held[worker] : 0;
    }

    /** Whether the graph has anything with the worker. */
    public boolean isInvolved(int worker) {
        return inFlight(worker) > 0 || held(worker) > 0;
    }

    public boolean contains(int worker) {
        return named.get(worker);
    }

    /** Returns the first recorded number from this one on, or -1. */
    public int next(int from) {
        return named.nextSetBit(from);
    }

    /** Returns the first number from this one on that a new worker can have. */
    public int nextFree(int from) {
        int worker = Math.max(from, firstKnown);
        while (contains(worker)) {
            worker++;
        }
        return worker;
    }

    /** Returns the highest recorded number plus one. Unused workers may have higher numbers. */
    public int count() {
        return ids.size();
    }

    /** The number of a worker; -1 if the journal does not name it. */
    public int find(String id) {
        return numbers.getOrDefault(id, -1);
    }

    /** As {@link #find}, but a worker that the graph has met only before its code was replaced has its former number. */
    public int findAny(String id) {
        return numbers.getOrDefault(id, ids.subList(0, firstKnown).lastIndexOf(id));
    }

    public String id(int worker) {
        return ids.get(worker);
    }

    public String node(int worker) {
        return nodes.get(worker);
    }

    /** A gap is written as an empty id and its length. */
    void writeTo(PackedWriter out) {
        out.unsigned(count());
        int next = 0;
        for (int worker = 0; worker < count(); worker++) {
            if (contains(worker)) {
                if (worker > next) {
                    out.text("").unsigned(worker - next);
                }
                out.text(id(worker))
                        .text(node(worker))
                        .oneByte(isAdopted(worker) ? 1 : 0)
                        .unsigned(inFlight(worker));
                next = worker + 1;
            }
        }
    }

    void readFrom(PackedReader in) {
        int count = in.unsignedInt();
        while (count() < count) {
            int worker = count();
            String id = in.text();
            if (id.isEmpty()) {
                worker += in.unsignedInt();
                id = in.text();
            }
            if (id.isEmpty() || worker < count() || worker >= Math.min(count, MOST_STORED)) {
                throw new IllegalArgumentException("the snapshot has the worker \"" + id + "\" with the number "
                        + worker + " among " + count + ", of at most " + MOST_STORED);
            }
            add(worker, id, in.text());
            adopted.set(worker, in.oneByte() == 1);
            changeInFlight(worker, in.unsignedInt());
        }
    }
}
