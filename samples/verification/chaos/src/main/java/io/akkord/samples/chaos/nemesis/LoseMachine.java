package io.akkord.samples.chaos.nemesis;

import io.akkord.persistence.store.JournalUnavailableException;
import io.akkord.samples.chaos.ground.NodeId;
import io.akkord.samples.chaos.ground.Relay;
import io.akkord.samples.chaos.stage.Stage;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Collectors;

/**
 * A coordinator's machine is gone between an INSERT and its COMMIT, without a word to the database: the row stays locked, and who
 * supervises the graph next has to write just that one. The fault ends as the server's keep-alive would end it, which the relay
 * answers in the machine's place.
 */
final class LoseMachine implements Nemesis {

    /** An append commits with the message Sync of PostgreSQL's protocol, the last five bytes that are sent for it. */
    private static final byte[] SYNC = {'S', 0, 0, 0, 4};

    private static final int TRIES = 50;

    @Override
    public String kind() {
        return "dead-machine-in-transaction";
    }

    @Override
    public int shortestSeconds() {
        return 11;
    }

    @Override
    public int longestSeconds() {
        return 25;
    }

    @Override
    public Optional<Fault> start(Stage stage, SplittableRandom random) {
        return stage.supervising()
                .filter(node -> stopsInTransaction(stage, node))
                .map(node -> {
                    stage.nodes().kill(List.of(node));

                    return new Fault("lost the machine of " + node + " between INSERT and COMMIT", () -> {
                        stage.terrain().relay(node).lose();
                        stage.nodes().release(node);
                    });
                });
    }

    /** Holds back what the node sends, again and again, until that leaves a transaction open. */
    private static boolean stopsInTransaction(Stage stage, NodeId node) {
        Relay relay = stage.terrain().relay(node);
        try (Connection connection = stage.database().server().access().connect("chaos");
                Statement statement = connection.createStatement()) {
            for (int tries = 0; tries < TRIES; tries++) {
                relay.holdBefore(SYNC);
                if (isInTransaction(statement, relay)) {
                    return true;
                }
                relay.goOn();
            }
        } catch (SQLException | JournalUnavailableException e) {
            relay.goOn();
        }
        return false;
    }

    /** Whether a session has written something and waits for more; what was under way when all was held back has arrived. */
    private static boolean isInTransaction(Statement statement, Relay relay) throws SQLException {
        String ports = relay.ports().stream().map(port -> "," + port).collect(Collectors.joining("", "0", ""));
        statement.execute("SELECT pg_sleep(0.05)");
        try (ResultSet found = statement.executeQuery("SELECT 1 FROM pg_stat_activity WHERE wait_event = 'ClientRead'"
                + " AND backend_xid IS NOT NULL AND client_port IN (" + ports + ")")) {
            return found.next();
        }
    }
}
