package io.akkord.core.load;

import io.akkord.core.liveness.Roster;
import io.akkord.core.liveness.WorkerInfo;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The load of each worker, as one coordinator knows it. Its supervisors enter their own tasks as they decide, and workers report
 * the rest. Each free slot is offered to one of the graphs whose tasks wait on other workers, so they do not all move there at once.
 */
public final class ClusterLoad {
    private final OfferQueues waiting = new OfferQueues();
    private final Map<String, Account> accounts = new HashMap<>();
    private volatile Map<String, WorkerLoad> workers = Map.of();
    private volatile long version;
    private final RunTimes runTimes = new RunTimes();
    private final WorkerHealth health = new WorkerHealth();

    public WorkerHealth health() {
        return health;
    }

    private final Contention contention = new Contention();
    private volatile Runnable onCapacity = () -> {};

    public Contention contention() {
        return contention;
    }

    /** Returns the workers that may be given tasks. */
    public synchronized List<WorkerLoad> available() {
        return workers.values().stream().filter(worker -> worker.takesTasks).toList();
    }

    /** Replaces the listener that is called, on any thread, when the available workers, their blocked slots or their orderings change. */
    public void onCapacityChange(Runnable listener) {
        onCapacity = listener;
    }

    public RunTimes runTimes() {
        return runTimes;
    }

    /** Returns a number that differs after each change. */
    public long version() {
        return version;
    }

    /** Returns the load of a worker. If its registration has ended, the result is connected to nothing. */
    public WorkerLoad of(WorkerInfo worker) {
        WorkerLoad known = workers.get(worker.workerId());
        return known != null && known.info().registration() == worker.registration() ? known : new WorkerLoad(worker);
    }

    /** Takes a new roster, and publishes it after its workers have entries and before their slots are offered. */
    public void follow(Roster roster, Consumer<Roster> publish) {
        Map<String, WorkerLoad> present = new LinkedHashMap<>();
        roster.workers().forEach(worker -> present.put(worker.workerId(), of(worker)));
        Collection<WorkerLoad> former = workers.values();
        workers = present;
        publish.accept(roster);
        change(() -> {
            former.forEach(worker -> worker.takesTasks = false);
            present.forEach(
                    (id, worker) -> worker.takesTasks = !roster.leaving().contains(id));
            return present.values();
        });
        onCapacity.run();
    }

    /** Takes a worker's report of the load that does not come from this coordinator's graphs. */
    public void reported(String workerId, long registration, LoadReport report) {
        WorkerLoad worker = workers.get(workerId);
        if (worker != null && worker.info().registration() == registration && !worker.reported.equals(report)) {
            LoadReport before = worker.reported;
            change(() -> {
                worker.replace(before.load(), report.load());
                worker.reported = report;
                return List.of(worker);
            });
            if (before.blockedSlots() != report.blockedSlots() || before.ordering() != report.ordering()) {
                onCapacity.run();
            }
        }
    }

    /**
     * Opens the account of a graph, and closes the one that an earlier supervisor has left.
     *
     * @param onOffer is called on any thread
     */
    public Account open(String graph, Runnable onOffer) {
        Account account = new Account(graph, onOffer);
        change(() -> {
            Account former = accounts.put(graph, account);
            return former == null ? List.of() : former.clear();
        });
        return account;
    }

    /** Makes a change under the lock, and offers the free slots of the workers that it returns. */
    private void change(Supplier<Collection<WorkerLoad>> action) {
        Set<Account> served = new LinkedHashSet<>();
        synchronized (this) {
            for (WorkerLoad worker : action.get()) {
                Account next = worker.takesTasks ? waiting.offer(worker) : null;
                for (; next != null; next = waiting.offer(worker)) {
                    served.add(next);
                }
            }
            version++;
        }
        served.forEach(account -> account.onOffer.run());
    }

    /** One graph's part of the load, and its offers. */
    public final class Account {
        private final String graph;
        private final Runnable onOffer;
        private final Map<WorkerLoad, Load> loads = new LinkedHashMap<>();
        private final List<Offer> held = new ArrayList<>();
        private final List<Offer> unread = new ArrayList<>();
        private Set<Requirement> wanted = Set.of();
        private Set<Offer> unwanted = Set.of();
        private volatile boolean hasUnread;
        private boolean isClosed;

        private Account(String graph, Runnable onOffer) {
            this.graph = graph;
            this.onOffer = onOffer;
        }

        /** Returns the new offers, each of which must be given back in an update. */
        public List<Offer> takeOffers() {
            if (!hasUnread) {
                return List.of();
            }
            synchronized (ClusterLoad.this) {
                List<Offer> offers = List.copyOf(unread);
                unread.clear();
                hasUnread = false;
                return offers;
            }
        }

        public void update(LoadUpdate update) {
            change(() -> isClosed ? List.of() : apply(update));
        }

        public void close() {
            change(this::clear);
        }

        private Collection<WorkerLoad> clear() {
            isClosed = true;
            accounts.remove(graph, this);
            Map<WorkerLoad, Load> none = new LinkedHashMap<>(loads);
            none.replaceAll((worker, load) -> Load.NONE);
            return apply(new LoadUpdate(none, List.copyOf(held), Map.of(), Set.of()));
        }

        private Collection<WorkerLoad> apply(LoadUpdate update) {
            List<WorkerLoad> changed = new ArrayList<>(update.loads().keySet());
            update.loads().forEach((worker, load) -> {
                Load before = load.equals(Load.NONE) ? loads.remove(worker) : loads.put(worker, load);
                worker.replace(Objects.requireNonNullElse(before, Load.NONE), load);
            });
            for (Offer offer : update.returned()) {
                if (held.remove(offer)) {
                    offer.worker().replace(loadOf(offer), Load.NONE);
                    changed.add(offer.worker());
                }
            }
            unwanted.stream()
                    .filter(offer -> !update.unwanted().contains(offer))
                    .forEach(offer -> changed.add(offer.worker()));
            return want(update) ? workers.values() : changed;
        }

        /** Returns whether a slot that was free before may now be of use. */
        private boolean want(LoadUpdate update) {
            boolean wantsMore = false;
            for (Requirement former : wanted) {
                if (!update.wanted().containsKey(former)) {
                    waiting.set(this, former, 0);
                }
            }
            for (Map.Entry<Requirement, Integer> want : update.wanted().entrySet()) {
                long offered = unread.stream()
                        .map(Offer::requirement)
                        .filter(want.getKey()::equals)
                        .count();
                wantsMore |= waiting.mayFindFreeSlot(this, want.getKey());
                waiting.set(this, want.getKey(), want.getValue() - (int) offered);
            }
            wanted = update.wanted().keySet();
            unwanted = update.unwanted();
            return wantsMore;
        }

        boolean acceptsAll() {
            return unwanted.isEmpty();
        }

        boolean accepts(Offer offer) {
            return !unwanted.contains(offer);
        }

        void receive(Offer offer) {
            offer.worker().replace(Load.NONE, loadOf(offer));
            held.add(offer);
            unread.add(offer);
            hasUnread = true;
        }

        private static Load loadOf(Offer offer) {
            return Load.NONE.plus(offer.requirement().footprint(), 1);
        }
    }
}
