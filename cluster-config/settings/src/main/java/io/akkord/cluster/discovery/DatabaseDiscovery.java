package io.akkord.cluster.discovery;

import com.typesafe.config.Config;
import io.akkord.api.ClusterUnavailableException;
import io.akkord.api.SettingsException;
import io.akkord.cluster.classpath.ClientArtifact;
import io.akkord.core.membership.LeaseRow;
import io.akkord.persistence.lease.LeaseRows;
import io.akkord.persistence.postgres.PostgresAccess;
import io.akkord.persistence.postgres.PostgresProblems;
import io.akkord.persistence.store.JournalUnavailableException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/**
 * Finds the coordinators by their leases in the journal's database.
 *
 * @param certifiedNames the hosts that this node's certificate covers, which are none without TLS
 */
public record DatabaseDiscovery(PostgresAccess database, Supplier<List<String>> certifiedNames) implements Discovery {

    public static final String LOOPBACK = "127.0.0.1";

    private static final Duration TIMEOUT = Duration.ofSeconds(8);

    @Override
    public String host(Config config) {
        List<String> names = certifiedNames.get();
        return names.isEmpty()
                ? LOOPBACK
                : ReachableHost.of(database.url(), names).orElse(LOOPBACK);
    }

    /** A row shows a completed join only from its next renewal, so admitted coordinators count until one is a member. */
    @Override
    public List<String> coordinators(Config config) {
        List<LeaseRow> rows = rows();
        List<String> found = rows.stream()
                .filter(rows.stream().anyMatch(LeaseRow::isSeed) ? LeaseRow::isSeed : LeaseRow::isAdmittedCoordinator)
                .map(row -> row.holder().address())
                .toList();
        if (found.isEmpty()) {
            throw new ClusterUnavailableException(
                    "no coordinator that can be joined has a lease in the journal " + database + "; start one");
        }
        return found;
    }

    private List<LeaseRow> rows() {
        if (ClientArtifact.IS_ALONE) {
            throw new SettingsException(
                    "akkord.discovery.method is database, but akkord-client has no database driver; depend on io.akkord:akkord instead");
        }
        try (LeaseRows table = new LeaseRows(database, "akkord discovery", TIMEOUT)) {
            return table.rows();
        } catch (SQLException e) {
            throw unknown(PostgresProblems.explain(database, e));
        } catch (JournalUnavailableException e) {
            throw unknown(e);
        }
    }

    private static ClusterUnavailableException unknown(JournalUnavailableException cause) {
        return new ClusterUnavailableException("the coordinators cannot be found, because " + cause.getMessage());
    }
}
