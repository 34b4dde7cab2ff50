package io.akkord.samples.upgrade;

import io.akkord.api.internal.ClusterFeature;
import io.akkord.core.graph.CompiledGraph;
import io.akkord.core.graph.Provenance;
import io.akkord.persistence.postgres.PostgresAccess;
import io.akkord.persistence.postgres.PostgresSchema;
import io.akkord.persistence.replay.GraphJournal;
import io.akkord.persistence.replay.RunRecord;
import io.akkord.persistence.schema.GraphEventSchema;
import io.akkord.samples.drill.CompiledProgram;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Runs a saga, a query and a training with the client of each build, and checks in the journal that they have used the highest
 * version that the client and the cluster have in common.
 */
final class Pairings {
    static final String PROGRAM = "UpgradeFeatures";
    private static final String MAIN = "load." + PROGRAM;

    /** The program has these operations only if neither side has fallen back to the oldest version. */
    private static final List<String> OPERATIONS =
            List.of("within", "Planner.planAdaptively", "LogisticRegression.modelOf");

    private final Upgrade upgrade;
    private final PostgresAccess database;
    private final Path jar;
    private final int formerVersion;
    private final Set<String> seen = new HashSet<>();
    private final List<String> agreed = new ArrayList<>();
    private final List<String> violations = new ArrayList<>();

    /** @param database holds a journal that the former build has just created, and which therefore has its newest version */
    Pairings(Upgrade upgrade, PostgresAccess database) throws IOException {
        this.upgrade = upgrade;
        this.database = database;
        this.formerVersion = new PostgresSchema(database).read();
        this.jar = CompiledProgram.jar(
                upgrade.layout().root().resolve("features-program"),
                MAIN,
                CompiledProgram.source(Upgrade.class, PROGRAM));
    }

    /** @param nodes the build that all nodes run now */
    void run(Build nodes, MixedCluster cluster) throws Exception {
        int inForce = new PostgresSchema(database).read();
        for (Build client : List.of(upgrade.former(), upgrade.newer())) {
            int expected = client.equals(upgrade.former()) ? formerVersion : inForce;
            if (ClusterFeature.CHOICES.isIn(expected)) {
                upgrade.operator()
                        .require(
                                client,
                                "submit",
                                jar.toString(),
                                "--cluster",
                                cluster.addresses(),
                                "--",
                                "pairing-" + seen.size());
                check(client.name() + " client, " + nodes.name() + " cluster of version " + inForce, expected);
            }
        }
    }

    private void check(String pairing, int expected) {
        Set<Integer> versions = new TreeSet<>();
        List<String> missing = new ArrayList<>(OPERATIONS);
        for (CompiledGraph graph : newGraphs()) {
            versions.add(graph.program().readableVersion());
            for (int row = 0; row < graph.operationCount(); row++) {
                missing.remove(graph.operationAt(row).displayName());
            }
        }
        if (versions.equals(Set.of(expected)) && missing.isEmpty()) {
            agreed.add(pairing + ": version " + expected);
        } else {
            violations.add(pairing + ": expected version " + expected + ", but the graphs have " + versions
                    + " and lack the operations " + missing);
        }
    }

    private List<CompiledGraph> newGraphs() {
        List<CompiledGraph> graphs = new ArrayList<>();
        try (GraphJournal journal = GraphJournal.open(database)) {
            for (String id : journal.persistenceIds()) {
                if ((id.startsWith("graph|g-") || id.startsWith("graph|pairing-")) && seen.add(id)) {
                    RunRecord run = new RunRecord();
                    journal.forEach(id, GraphEventSchema.INSTANCE, run::apply)
                            .ifPresent(damage -> violations.add(damage.message()));
                    graphs.add(run.graph());
                }
            }
        }
        graphs.removeIf(
                graph -> !graph.program().provenance().map(Provenance::program).equals(Optional.of(MAIN)));
        return graphs;
    }

    /** Returns a line for each pairing that has used the right version. */
    List<String> agreed() {
        return List.copyOf(agreed);
    }

    List<String> violations() {
        return List.copyOf(violations);
    }
}
