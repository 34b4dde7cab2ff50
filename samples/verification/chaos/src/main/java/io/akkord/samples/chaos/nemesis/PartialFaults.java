package io.akkord.samples.chaos.nemesis;

import io.akkord.api.internal.DaemonThreads;
import io.akkord.persistence.postgres.PostgresAccess;
import io.akkord.persistence.postgres.PostgresProblems;
import io.akkord.samples.chaos.ground.NodeId;
import io.akkord.samples.chaos.nemesis.Nemesis.Fault;
import io.akkord.samples.chaos.stage.Stage;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Faults that leave a part of a coordinator or of the database working, and last longer than a failover. */
final class PartialFaults {

    static final int SECONDS = 40;

    private PartialFaults() {}

    /** The machine is cut off before its process ends, so nobody sees a connection close. */
    static Nemesis vanish(String kind, HitNodes.Choice whom) {
        return new HitNodes(kind, Need.NETWORKS, SECONDS, SECONDS, whom, (stage, nodes) -> {
            stage.terrain().networks().cutOff(nodes);
            stage.nodes().kill(nodes);
            return new Fault("let " + nodes + " vanish", () -> {
                nodes.forEach(node -> stage.terrain().relay(node).lose());
                stage.terrain().networks().join(nodes);
            });
        });
    }

    /** One coordinator dies and a second one hangs, so the third has no majority. */
    static Nemesis loseMajority(String kind) {
        return new HitNodes(
                kind, Need.NOTHING, SECONDS, SECONDS, Whom.both(Whom::cataloguing, true), (stage, nodes) -> {
                    NodeId frozen = nodes.get(0);
                    stage.nodes().process(frozen).suspend();
                    stage.nodes().kill(nodes.subList(1, 2));
                    return new Fault(
                            "froze " + frozen + " and killed " + nodes.get(1),
                            () -> stage.nodes().process(frozen).resume());
                });
    }

    /** The database restarts several times, with pauses, while another fault lasts. */
    static Nemesis withDatabaseRestarts(HitNodes other) {
        HitNodes.Choice whom = (stage, random) ->
                stage.database().isHeld() ? List.of() : other.whom().choose(stage, random);
        return new HitNodes(other.kind(), other.need(), SECONDS, SECONDS, whom, (stage, nodes) -> {
            stage.database().take();
            Fault fault = other.blow().strike(stage, nodes);
            CompletableFuture<Void> restarts = CompletableFuture.completedFuture(null);
            for (int pause : List.of(SECONDS / 2, 3, 3, 3)) {
                restarts = restarts.thenRunAsync(
                        () -> {
                            stage.database().server().stop();
                            stage.database().server().startAgain();
                        },
                        CompletableFuture.delayedExecutor(pause, TimeUnit.SECONDS));
            }
            CompletableFuture<Void> done = restarts;
            return new Fault(fault.what() + " while the database restarts", () -> {
                done.join();
                fault.heal().run();
                stage.database().release();
            });
        });
    }

    /** Maintenance holds an exclusive lock on the table of events. */
    record LockTable(String kind, int shortestSeconds, int longestSeconds) implements Nemesis {

        @Override
        public Optional<Fault> start(Stage stage, SplittableRandom random) {
            if (!stage.database().take()) {
                return Optional.empty();
            }
            PostgresAccess access = stage.database().server().access();
            CompletableFuture<Void> healed = new CompletableFuture<>();
            CompletableFuture<Void> held =
                    CompletableFuture.runAsync(() -> hold(access, healed), DaemonThreads.executor("akkord-chaos-lock"));
            return Optional.of(new Fault("locked the table of events", () -> {
                healed.complete(null);
                held.join();
                stage.database().release();
            }));
        }

        private static void hold(PostgresAccess access, CompletableFuture<Void> healed) {
            try (Connection connection = access.connectPatiently("chaos");
                    Statement statement = connection.createStatement()) {
                connection.setAutoCommit(false);
                statement.execute("LOCK TABLE " + access.schema() + ".event_journal");
                healed.join();
            } catch (SQLException e) {
                throw PostgresProblems.explain(access, e);
            }
        }
    }
}
