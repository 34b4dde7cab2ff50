package io.akkord.persistence.lease;

import io.akkord.api.internal.DaemonThreads;
import io.akkord.core.membership.CoordinatorLease;
import io.akkord.core.membership.GossipView;
import io.akkord.core.membership.LeaseRow;
import io.akkord.core.membership.LeaseStep;
import io.akkord.execution.clock.AwakeClock;
import io.akkord.execution.clock.SleeplessClock;
import io.akkord.persistence.postgres.PostgresAccess;
import io.akkord.persistence.postgres.PostgresProblems;
import io.akkord.persistence.store.JournalOpenElsewhereException;
import io.akkord.persistence.store.JournalUnavailableException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Renews the lease of one holder on a thread of its own, and carries out what {@link CoordinatorLease} decides. This
 * class is thread-safe.
 */
public final class JournalLease implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(JournalLease.class);
    private static final Duration BETWEEN_WARNINGS = Duration.ofMinutes(1);
    private static final Duration OF_TOOL = Duration.ofSeconds(10);

    /**
     * @param stableAfter how long a partition must last before the smaller side leaves
     * @param patience how long a predecessor may take to stop before this holder is refused
     */
    public record Settings(LeaseRow.Holder self, Duration stableAfter, Duration patience) {}

    private final PostgresAccess access;
    private final Settings settings;
    private final Peers peers;
    private final CoordinatorLease rules;
    private final LeaseRows table;
    private final long startedNanos = AwakeClock.nanoTime();
    private final Map<String, Long> warnedNanos = new HashMap<>();
    private final CompletableFuture<JournalOpenElsewhereException> refused = new CompletableFuture<>();
    private final CompletableFuture<String> lost = new CompletableFuture<>();
    private final CountDownLatch stopping = new CountDownLatch(1);
    private final CountDownLatch released = new CountDownLatch(1);
    private volatile long servesUntilNanos = SleeplessClock.nanoTime();
    private boolean hasRow;

    private JournalLease(PostgresAccess access, Settings settings, Peers peers) {
        this.access = access;
        this.settings = settings;
        this.peers = peers;
        this.rules = new CoordinatorLease(settings.self(), settings.stableAfter());
        this.table = new LeaseRows(
                access, "akkord lease", settings.self().lease().multipliedBy(2).dividedBy(5));
    }

    public static JournalLease start(PostgresAccess access, Settings settings, Peers peers) {
        JournalLease lease = new JournalLease(access, settings, peers);
        DaemonThreads.start("akkord-journal-lease", lease::run);
        return lease;
    }

    /**
     * Takes the journal for a tool, after the leases of dead coordinators have expired.
     *
     * @throws JournalOpenElsewhereException with the advice, if somebody else uses it
     */
    public static JournalLease acquire(PostgresAccess access, String tool, String advice) {
        CompletableFuture<Void> granted = new CompletableFuture<>();
        JournalLease lease = start(
                access,
                new Settings(ExclusiveUse.holder(tool, OF_TOOL), OF_TOOL, Duration.ZERO),
                new ExclusiveUse(granted, advice));
        if (CompletableFuture.anyOf(granted, lease.refused).join() instanceof JournalOpenElsewhereException refusal) {
            lease.close();
            throw refusal;
        }
        return lease;
    }

    private void run() {
        try (table) {
            Duration pause = Duration.ZERO;
            while (!stopping.await(pause.toNanos(), TimeUnit.NANOSECONDS)) {
                pause = tryRound() ? Duration.ZERO : rules.pause();
            }
            if (hasRow) {
                table.release(settings.self().id());
            }
        } catch (SQLException | JournalUnavailableException | InterruptedException e) {
            LOG.debug("the lease was not released, so it has to expire", e);
        } finally {
            released.countDown();
            if (stopping.getCount() > 0) {
                resign("the thread that renews its lease has failed");
            }
        }
    }

    /** Returns whether a row has changed, so that the next round should follow at once. */
    private boolean tryRound() {
        try {
            if (peers.hasConnectFailed()) {
                table.close();
            }
            return round();
        } catch (SQLException | RuntimeException e) {
            rules.failed();
            table.close();
            warn(
                    "the lease cannot be renewed: {}",
                    (e instanceof SQLException sql ? PostgresProblems.explain(access, sql) : e).getMessage());
            return false;
        }
    }

    private boolean round() throws SQLException {
        GossipView gossip = peers.gossip();
        if (peers.isJoinedByApplication() && !gossip.isMember()) {
            return false;
        }
        LeaseRow own = rules.nextRenewal(gossip, SleeplessClock.nanoTime());
        hasRow = true;
        table.renew(own);
        List<LeaseStep> steps = rules.renewed(table.rows(), SleeplessClock.nanoTime());
        servesUntilNanos = rules.servesUntilNanos();
        peers.afterRenewal();
        for (LeaseStep step : steps) {
            if (carryOut(step, own)) {
                return true;
            }
        }
        return false;
    }

    private boolean carryOut(LeaseStep step, LeaseRow own) throws SQLException {
        return switch (step) {
            case LeaseStep.Found _ -> table.found(own);
            case LeaseStep.Enter enter ->
                releaseEnded(enter.mustReach())
                        || (peers.reaches(enter.mustReach()) && table.enter(own, enter.cluster()));
            case LeaseStep.Wait wait -> waitFor(wait);
            case LeaseStep.Expire expire -> expire(expire.row());
            case LeaseStep.Join join -> {
                peers.join(join.seeds());
                yield false;
            }
            case LeaseStep.Down down -> {
                peers.down(down.member());
                yield false;
            }
            case LeaseStep.Resign resign -> {
                resign(resign.reason());
                yield false;
            }
        };
    }

    private boolean expire(LeaseRow row) throws SQLException {
        boolean isDeleted = table.expire(row);
        if (isDeleted && row.isAdmitted()) {
            LOG.warn("the lease of {} has expired", row.id());
            peers.dismiss(row);
        }
        return isDeleted;
    }

    private boolean waitFor(LeaseStep.Wait wait) throws SQLException {
        if (wait.areAlive()) {
            report(wait.holders());
        }
        return releaseEnded(wait.holders());
    }

    private boolean releaseEnded(List<LeaseRow> holders) throws SQLException {
        boolean isChanged = false;
        for (LeaseRow row : holders) {
            isChanged |= ProcessIdentity.hasEnded(row.holder().process()) && table.release(row.id());
        }
        return isChanged;
    }

    private void report(List<LeaseRow> holders) {
        String names = holders.stream().map(LeaseRow::id).collect(Collectors.joining(", "));
        if (AwakeClock.isOver(settings.patience(), startedNanos)) {
            peers.obstacle(holders)
                    .ifPresentOrElse(
                            advice -> refused.complete(new JournalOpenElsewhereException(
                                    "the journal " + access + " is in use by " + names + ". " + advice, names)),
                            () -> warn(
                                    "waiting to join until all coordinators that use this journal are reachable: {}",
                                    names));
        }
    }

    private void warn(String format, @Nullable String detail) {
        Long last = warnedNanos.get(format);
        if (last == null || AwakeClock.isOver(BETWEEN_WARNINGS, last)) {
            warnedNanos.put(format, AwakeClock.nanoTime());
            LOG.warn(format, detail);
        }
    }

    /** Whether the holder may answer and write now. */
    public boolean isValid() {
        return stopping.getCount() > 0 && SleeplessClock.nanoTime() - servesUntilNanos < 0;
    }

    /**
     * Keeps the lease of a tool from expiring before its transaction ends.
     *
     * @throws JournalUnavailableException if the lease was lost
     */
    public void requireUntilCommit(Connection transaction) throws SQLException {
        if (lost.isDone() || !table.lock(transaction, settings.self().id())) {
            throw new JournalUnavailableException("the connection to the journal " + access
                    + " was lost while it was read, and others may have changed it since; try again");
        }
    }

    /** Completes if the journal has holders that this one can never join. */
    public CompletionStage<JournalOpenElsewhereException> refused() {
        return refused;
    }

    /** Completes with the reason when the lease has ended against the holder's will. */
    public CompletableFuture<String> lost() {
        return lost;
    }

    /** Ends the lease without waiting for the database. */
    public void resign(String reason) {
        stopping.countDown();
        lost.complete(reason);
    }

    /** Releases the lease. If the database does not answer soon, the row is left to expire. */
    @Override
    public void close() {
        stopping.countDown();
        try {
            if (!released.await(settings.self().lease().toNanos() / 3, TimeUnit.NANOSECONDS)) {
                LOG.debug("the database has not confirmed the release of the lease");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
