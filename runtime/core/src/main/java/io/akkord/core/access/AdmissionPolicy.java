package io.akkord.core.access;

import io.akkord.core.graph.Provenance;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Says which new graphs a coordinator takes.
 *
 * @param usersByPool the configured pools, each with the users that its settings list
 * @param checksPools whether a pool must be configured or be the owner's own
 * @param queueLimit the number of queued graphs from which new ones are refused
 */
public record AdmissionPolicy(Map<String, Set<String>> usersByPool, boolean checksPools, int queueLimit) {
    public static final AdmissionPolicy OPEN = new AdmissionPolicy(Map.of(), false, Integer.MAX_VALUE);

    /** Returns the pool of a graph for which none was chosen. */
    public static String ownPool(Optional<Provenance> client) {
        return client.map(Provenance::owner).filter(owner -> !owner.isEmpty()).orElse("default");
    }

    /** A pool that has the name of a user is that user's own, even if it has settings. */
    public boolean isOpenToAll(String pool, Users users) {
        return !checksPools
                || (Set.of().equals(usersByPool.get(pool)) && users.named(pool).isEmpty());
    }

    private boolean allows(String pool, String owner, Users users) {
        return isOpenToAll(pool, users)
                || pool.equals(owner)
                || usersByPool.getOrDefault(pool, Set.of()).contains(owner);
    }

    /** Returns why the graphs of this client may not use a pool. */
    public Optional<String> refusal(String pool, Optional<Provenance> client, Users users) {
        String owner = ownPool(client);
        if (allows(pool, owner, users)) {
            return Optional.empty();
        }
        Set<String> usable = new TreeSet<>(usersByPool.keySet());
        usable.removeIf(each -> !allows(each, owner, users));
        usable.add(owner);
        String remedy = "; use one of " + usable + ", or have an operator set akkord.pools."
                + (pool.matches("[\\w-]+") ? pool : '"' + pool + '"');
        return Optional.of(
                usersByPool.containsKey(pool) || users.named(pool).isPresent()
                        ? "the graphs of " + owner + " may not use the pool " + pool + remedy + ".users"
                        : "the cluster has no pool " + pool + remedy);
    }

    /** @param queued the lengths of the queues that are not empty, by pool */
    public boolean isFull(Map<String, Integer> queued) {
        return total(queued) >= queueLimit;
    }

    private static long total(Map<String, Integer> queued) {
        long sum = 0;
        for (int graphs : queued.values()) {
            sum += graphs;
        }
        return sum;
    }

    /** Returns why a pool may queue no further graph. It may always use an equal part of the limit, so no other can lock it out. */
    public Optional<String> refusalOfQueue(String pool, Map<String, Integer> queued) {
        return !isFull(queued) || (long) queued.getOrDefault(pool, 0) * queued.size() < queueLimit
                ? Optional.empty()
                : Optional.of(
                        total(queued) + " graphs are waiting for slots, and akkord.coordinator.queued-graphs-limit is "
                                + queueLimit + "; submit the graph later, add workers, or raise the limit");
    }
}
