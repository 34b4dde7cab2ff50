package io.akkord.cluster.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import io.akkord.api.ClusterUnavailableException;
import io.akkord.cluster.discovery.DatabaseDiscovery;
import io.akkord.core.membership.LeaseRow;
import io.akkord.persistence.lease.JournalLease;
import io.akkord.persistence.lease.LeaseRows;
import io.akkord.persistence.postgres.PostgresAccess;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Phaser;
import org.junit.jupiter.api.Test;

class LeaseRowsTest {

    private final PostgresAccess journal = SharedServer.journal();

    @Test
    void ofAFounderAndARivalWhoActAtOnceExactlyOneIsAdmitted() throws Exception {
        try (LeaseRows one = table();
                LeaseRows other = table()) {
            String former = "";
            for (int round = 0; round < 100; round++) {
                LeaseRow founder = renewed(one, "founder " + round, 1, Duration.ofHours(1));
                LeaseRow rival = renewed(other, "rival " + round, 1, Duration.ofHours(1));
                Phaser start = new Phaser(2);
                FutureTask<Boolean> founded = new FutureTask<>(() -> {
                    start.arriveAndAwaitAdvance();
                    return one.found(founder);
                });
                new Thread(founded).start();
                start.arriveAndAwaitAdvance();
                boolean rivalWon = round % 2 == 0 ? other.found(rival) : other.enter(rival, former);

                assertThat(founded.get()).isNotEqualTo(rivalWon);
                assertThat(one.rows()).filteredOn(LeaseRow::isAdmitted).hasSize(1);
                former = one.rows().get(0).cluster();
                one.release(founder.id());
                one.release(rival.id());
            }
        }
    }

    @Test
    void aRowExpiresOnlyByTheServersClockAndComesBackWithoutItsCluster() throws Exception {
        try (LeaseRows table = table()) {
            LeaseRow first = renewed(table, "short", 1, Duration.ZERO);
            table.found(first);
            LeaseRow second = renewed(table, "short", 2, Duration.ZERO);

            assertThat(table.expire(renewed(table, "long", 1, Duration.ofHours(1))))
                    .isFalse();
            assertThat(table.expire(first)).isFalse();
            assertThat(table.expire(second)).isTrue();
            renewed(table, "short", 3, Duration.ZERO);
            assertThat(table.found(first)).as("a delayed statement").isFalse();
            assertThat(table.rows()).hasSize(2).noneMatch(LeaseRow::isAdmitted);
        }
    }

    @Test
    void aToolWaitsForTheLeaseOfADeadCoordinatorAndCannotCommitWithoutItsOwn() throws Exception {
        try (LeaseRows table = table();
                Connection transaction = journal.connect("a test")) {
            table.found(renewed(table, "dead", 1, Duration.ofMillis(300)));
            try (JournalLease lease = JournalLease.acquire(journal, "tool", "")) {
                lease.requireUntilCommit(transaction);
                table.release(table.rows().get(0).id());

                assertThatThrownBy(() -> lease.requireUntilCommit(transaction))
                        .hasMessageContaining("others may have changed it");
            }
        }
    }

    @Test
    void discoveryFindsAnAdmittedFounderBeforeItsRowShowsItAsAMember() throws Exception {
        DatabaseDiscovery discovery = new DatabaseDiscovery(journal, List::of);
        LeaseRow.Holder first = new LeaseRow.Holder("first", "first:2551", "", Duration.ofHours(1));
        LeaseRow founder = new LeaseRow(first, 1, "", false, List.of());
        LeaseRow joiner = new LeaseRow(
                new LeaseRow.Holder("second", "second:2551", "", Duration.ofHours(1)), 1, "", false, List.of());
        try (LeaseRows table = table()) {
            table.renew(founder);
            assertThatThrownBy(() -> discovery.coordinators(ConfigFactory.empty()))
                    .isInstanceOf(ClusterUnavailableException.class);

            table.found(founder);
            assertThat(discovery.coordinators(ConfigFactory.empty())).containsExactly("first:2551");

            table.renew(new LeaseRow(first, 2, "", true, List.of()));
            table.renew(joiner);
            assertThat(table.enter(joiner, "first")).isTrue();
            assertThat(discovery.coordinators(ConfigFactory.empty())).containsExactly("first:2551");
        }
    }

    private LeaseRows table() {
        return new LeaseRows(journal, "a test", Duration.ofSeconds(60));
    }

    private static LeaseRow renewed(LeaseRows table, String id, long renewal, Duration lease) throws SQLException {
        LeaseRow row = new LeaseRow(new LeaseRow.Holder(id, "", "", lease), renewal, "", false, List.of());
        table.renew(row);
        return row;
    }
}
