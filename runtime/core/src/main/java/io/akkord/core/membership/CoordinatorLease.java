package io.akkord.core.membership;

import io.akkord.core.liveness.CoordinatorVote;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The rules by which one incarnation of a coordinator gains, keeps and loses its place in the cluster.
 *
 * <p>The database guarantees that all admitted rows belong to one cluster. A coordinator serves only for nine tenths of a lease
 * after it sent a renewal that found its row admitted, and nobody else deletes a row within a lease of its renewal. Two clusters
 * therefore never serve at once, and a member is removed only after it has stopped serving. A coordinator that cannot renew
 * decides nothing, because it cannot tell whether the others can.
 */
public final class CoordinatorLease {

    public static final String EXPIRED =
            "its lease has expired, because it could not write to the database while another node could";

    private static final int RENEWALS_PER_LEASE = 10;
    private static final int LEASES_TO_JOIN = 3;
    private static final Duration WHILE_WAITING = Duration.ofMillis(250);

    private final LeaseRow.Holder self;
    private final long leaseNanos;
    private final long stableNanos;
    private final RowAges ages = new RowAges();

    /** When each member is removed unless it has a row by then. One that joined by its own means needs time to write it. */
    private final Map<String, Long> removals = new HashMap<>();

    private List<LeaseRow> others = List.of();
    private GossipView gossip = GossipView.alone(false);
    private long renewal;
    private int foreignRenewals;
    private long sentNanos;
    private long contactNanos;
    private long admittedNanos;
    private long keptNanos;
    private boolean isAdmitted;
    private boolean hasResigned;
    private long servesUntilNanos;

    /** @param stableAfter how long a partition must last before the smaller side leaves */
    public CoordinatorLease(LeaseRow.Holder self, Duration stableAfter) {
        this.self = self;
        this.leaseNanos = self.lease().toNanos();
        this.stableNanos = stableAfter.toNanos();
    }

    /** Returns the row to write now. The write leaves the row's cluster as it is. */
    public LeaseRow nextRenewal(GossipView view, long nanos) {
        gossip = view;
        sentNanos = nanos;
        List<String> unreachable = others.stream()
                .filter(row -> view.isMember() && row.isMember() && !view.reaches(row.id()))
                .map(LeaseRow::id)
                .toList();
        return new LeaseRow(self, ++renewal, "", view.isMember(), unreachable);
    }

    /** The outcome of a statement is unknown. */
    public void failed() {
        ages.reset();
        removals.clear();
    }

    /**
     * Decides after a committed renewal. Once a step has changed a row, the remaining steps may be skipped.
     *
     * @param rows all rows as read after the renewal, in the order of their admission
     */
    public List<LeaseStep> renewed(List<LeaseRow> rows, long nanos) {
        if (nanos - contactNanos > leaseNanos / 2) {
            failed();
        }
        contactNanos = nanos;
        ages.observe(rows, nanos);
        List<LeaseRow> admitted = rows.stream().filter(LeaseRow::isAdmitted).toList();
        others = admitted.stream().filter(row -> !isOwn(row)).toList();

        List<LeaseStep> steps = new ArrayList<>();
        if (others.size() < admitted.size()) {
            steps.addAll(asHolder(admitted));
        } else if (isAdmitted) {
            steps.add(resign(EXPIRED));
        } else {
            isAdmitted = false;
            steps.addAll(asCandidate());
        }
        rows.stream()
                .filter(row -> !hasResigned && !isOwn(row) && ages.isExpired(row, sentNanos))
                .forEach(row -> steps.add(new LeaseStep.Expire(row)));
        return steps;
    }

    /** Rows that are never renewed may be a copy of those of a running cluster, which must not be joined. */
    private List<LeaseStep> asCandidate() {
        if (others.isEmpty()) {
            return List.of(new LeaseStep.Found());
        }
        String cluster = others.getFirst().cluster();
        LeaseStep.Wait wait =
                new LeaseStep.Wait(others, others.stream().anyMatch(row -> ages.isRenewedWithin(row, Duration.ZERO)));
        if (!gossip.isMember()) {
            boolean hasSeed = seeds().stream()
                    .anyMatch(row -> ages.isRenewedWithin(row, row.holder().lease()));
            return hasSeed ? List.of(new LeaseStep.Enter(cluster, others), wait) : List.of(wait);
        }
        if (others.stream().anyMatch(row -> gossip.reaches(row.id()))) {
            return List.of(new LeaseStep.Enter(cluster, List.of()));
        }
        boolean isHopeless = wait.areAlive() && ++foreignRenewals > 2 * LEASES_TO_JOIN * RENEWALS_PER_LEASE;
        return List.of(isHopeless ? resign("it has joined another cluster than the one that uses its journal") : wait);
    }

    private List<LeaseStep> asHolder(List<LeaseRow> admitted) {
        boolean isNew = !isAdmitted;
        isAdmitted = true;
        servesUntilNanos = sentNanos + leaseNanos - leaseNanos / RENEWALS_PER_LEASE;
        if (isNew) {
            admittedNanos = sentNanos;
        }
        if (isNew || !gossip.isMember() || survivesPartition(admitted)) {
            keptNanos = sentNanos;
        }
        if (!gossip.isMember()) {
            return whileJoining(isNew, admitted.getFirst().cluster().equals(self.id()));
        }
        if (sentNanos - keptNanos > stableNanos) {
            return List.of(
                    resign("it cannot reach all other coordinators, and a larger or older group of them continues"));
        }
        return downMembersWithoutRows();
    }

    /** A join that has begun cannot be taken back, so only a new incarnation may found a cluster. */
    private List<LeaseStep> whileJoining(boolean isNew, boolean isFounder) {
        if ((!isFounder && seeds().isEmpty()) || sentNanos - admittedNanos > LEASES_TO_JOIN * leaseNanos) {
            return List.of(resign("no member of the cluster has completed its join"));
        }
        return isNew ? List.of(new LeaseStep.Join(seeds())) : List.of();
    }

    /** Silent coordinators do not vote. Of equal groups, the one with the least suspected, and then the oldest, member stays. */
    private boolean survivesPartition(List<LeaseRow> admitted) {
        List<LeaseRow> voters = admitted.stream()
                .filter(row -> isOwn(row)
                        || (row.isMember()
                                && ages.isRenewedWithin(
                                        row, row.holder().lease().dividedBy(3))))
                .toList();
        List<LeaseRow> ranked = voters.stream()
                .sorted(Comparator.comparingLong(
                        row -> voters.stream().filter(by -> misses(by, row)).count()))
                .toList();
        return CoordinatorVote.largest(ranked, CoordinatorLease::misses).stream()
                .anyMatch(this::isOwn);
    }

    private static boolean misses(LeaseRow one, LeaseRow other) {
        return one.unreachable().contains(other.id());
    }

    private List<LeaseStep> downMembersWithoutRows() {
        removals.keySet().retainAll(gossip.members());
        List<LeaseStep> steps = new ArrayList<>();
        for (String member : gossip.members()) {
            if (others.stream().anyMatch(row -> row.id().equals(member))) {
                removals.put(member, sentNanos);
            } else if (sentNanos - removals.computeIfAbsent(member, any -> sentNanos + leaseNanos) >= 0) {
                steps.add(new LeaseStep.Down(member));
            }
        }
        return steps;
    }

    private List<LeaseRow> seeds() {
        return others.stream().filter(LeaseRow::isSeed).toList();
    }

    private boolean isOwn(LeaseRow row) {
        return row.id().equals(self.id());
    }

    private LeaseStep resign(String reason) {
        hasResigned = true;
        return new LeaseStep.Resign(reason);
    }

    /** Returns the time before which this coordinator may answer and write. It is in the past if it has no lease. */
    public long servesUntilNanos() {
        return isAdmitted && !hasResigned ? servesUntilNanos : sentNanos;
    }

    /** Returns the time to wait before the next renewal. */
    public Duration pause() {
        return isAdmitted && gossip.isMember() ? self.lease().dividedBy(RENEWALS_PER_LEASE) : WHILE_WAITING;
    }
}
