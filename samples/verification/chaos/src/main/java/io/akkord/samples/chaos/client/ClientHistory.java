package io.akkord.samples.chaos.client;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Records what clients were told, and checks that one cluster could have said it all. This class is thread-safe. */
public final class ClientHistory {

    /** Two foundings take longer than this, so a cluster that is seen twice within it is the same one. */
    private static final double SAME_CLUSTER_SECONDS = 10;

    /** An increment of a counter, or the time inside a lock with its fencing token. Times are in seconds. */
    record Call(String object, double began, double ended, long value) {

        double seconds() {
            return ended - began;
        }
    }

    /** A coordinator served a request, and named these coordinators as its members before or after it. */
    record Service(String coordinator, double began, double ended, Set<String> members) {}

    private final List<Call> increments = new ArrayList<>();
    private final List<Call> locks = new ArrayList<>();
    private final List<Service> services = new ArrayList<>();
    private final List<String> failures = new ArrayList<>();

    synchronized void incremented(Call call) {
        increments.add(call);
    }

    synchronized void locked(Call call) {
        locks.add(call);
    }

    synchronized void served(Service service) {
        services.add(service);
    }

    synchronized void failed(String what) {
        failures.add(what);
    }

    public synchronized int size() {
        return increments.size() + locks.size() + services.size();
    }

    /** Returns the longest time that a client of all coordinators has waited for an entity. */
    public synchronized double slowestSeconds() {
        return increments.stream().mapToDouble(Call::seconds).max().orElse(0);
    }

    /** Describes the slowest call that began in each minute, to be compared with the faults. */
    public synchronized List<String> slowestByMinute() {
        Map<Integer, Call> slowest = new TreeMap<>();
        increments.forEach(call -> slowest.merge(
                (int) call.began() / 60, call, (one, other) -> one.seconds() > other.seconds() ? one : other));
        return slowest.values().stream()
                .map(call -> Math.round(call.seconds()) + " s at " + Math.round(call.began()) + " s")
                .toList();
    }

    public synchronized List<String> violations() {
        List<String> found = new ArrayList<>(failures);
        increments.stream()
                .collect(Collectors.groupingBy(Call::object))
                .values()
                .forEach(calls -> checkCounter(calls, found));
        checkLock(found);
        checkOneCluster(found);
        return found;
    }

    /** Increments are linearizable if they return 1 to n, and none has ended before one with a lower value began. */
    private static void checkCounter(List<Call> calls, List<String> found) {
        long before = 0;
        double latestBegin = 0;
        for (Call call :
                calls.stream().sorted(Comparator.comparingLong(Call::value)).toList()) {
            if (call.value() != before + 1 || call.ended() < latestBegin) {
                found.add(call + " cannot follow the value " + before);
            }
            before = call.value();
            latestBegin = Math.max(latestBegin, call.began());
        }
    }

    private void checkLock(List<String> found) {
        locks.sort(Comparator.comparingDouble(Call::began));
        for (int i = 1; i < locks.size(); i++) {
            Call before = locks.get(i - 1);
            Call next = locks.get(i);
            if (next.began() < before.ended() || next.value() <= before.value()) {
                found.add(next + " cannot follow " + before);
            }
        }
    }

    /** A request that has waited long may have been served at any moment of its wait, so it proves nothing. */
    private void checkOneCluster(List<String> found) {
        Map<String, Service> latest = new HashMap<>();
        for (Service after : services) {
            Service before = latest.put(after.coordinator(), after);
            if (before != null && after.ended() - before.began() < SAME_CLUSTER_SECONDS) {
                services.stream()
                        .filter(other -> before.began() < other.began() && other.ended() < after.ended())
                        .filter(other -> other.members().stream()
                                .noneMatch(each -> before.members().contains(each)
                                        || after.members().contains(each)))
                        .forEach(other -> found.add("two clusters served at once: " + other + " and " + after));
            }
        }
    }
}
