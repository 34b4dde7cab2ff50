package io.akkord.samples.tpch;

import io.akkord.api.Durability;
import io.akkord.api.GraphHandle;
import io.akkord.api.GraphOptions;
import io.akkord.api.GraphStatus;
import io.akkord.api.Results;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.cluster.process.ProcessCluster;
import io.akkord.persistence.replay.GraphJournal;
import io.akkord.samples.support.Load;
import io.akkord.table.Row;
import io.akkord.table.Table;
import io.akkord.table.Tables;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Processes that answer queries on the tables of TPC-H, and may all be killed in the middle of one. For one thread. */
final class TpchCluster implements AutoCloseable {
    private static final double NANOS_A_SECOND = 1e9;

    private final ProcessCluster cluster;
    private final Path data;
    private final UnaryOperator<Tables> settings;
    private final List<String> killed = new ArrayList<>();
    private Session session;
    private double cpuOfKilled;

    TpchCluster(ProcessCluster.Plan plan, Path data, UnaryOperator<Tables> settings) {
        this.cluster = ProcessCluster.start(plan);
        this.data = data;
        this.settings = settings;
        this.session = cluster.connect();
        // Connecting and joining are no part of the first query; loading the engine is.
        Footprint.of(cluster, session);
    }

    /** Lists the files and plans anew each time. */
    Table query(String sql) {
        Tables tables = settings.apply(Tables.in(session));
        Set<String> words = Set.copyOf(List.of(sql.split("\\W+")));
        return tables.sql(
                sql,
                Tpch.TABLES.stream()
                        .filter(words::contains)
                        .collect(Collectors.toMap(
                                name -> name,
                                name -> tables.parquet(data.resolve(name).toString()))));
    }

    /**
     * Kills all processes when half of the query's tasks are recorded, unless it has ended by then. Every other time all its results
     * are checkpointed, as otherwise few outlive their workers.
     */
    List<Row> rowsDespiteKill(String sql, String graph) {
        Task<List<Row>> rows = query(sql).tasks().rows();
        GraphOptions options = GraphOptions.DEFAULT
                .withId(graph)
                .withDurability(kills() % 2 == 0 ? Durability.CHECKPOINTED : Durability.RECORDED);
        GraphHandle<List<Row>> handle = session.submit(rows, options);
        GraphStatus status;
        do {
            status = Results.await(handle.status());
        } while (!status.state().isFinal() && status.recorded() < Math.max(1, status.tasks() / 2));
        if (status.state().isFinal()) {
            return handle.await();
        }
        cpuOfKilled += cpuOfNodes();
        close();
        if (!read(graph).hasEnded()) {
            killed.add(graph);
        }
        cluster.startAgain();
        session = cluster.connect();
        return session.submit(rows, options).await();
    }

    /** Those that have hit a query. */
    int kills() {
        return killed.size();
    }

    /** Of each kill; once this is closed. */
    List<Repeats> repeats() {
        return killed.stream().map(this::read).toList();
    }

    private Repeats read(String graph) {
        try (GraphJournal journal = GraphJournal.open(cluster.directory().resolve("journal"))) {
            return Repeats.read(journal, graph);
        }
    }

    /** Of all threads of all processes so far, this one included. */
    double cpuSeconds() {
        return Load.cpuSeconds() + cpuOfKilled + cpuOfNodes();
    }

    private double cpuOfNodes() {
        return Stream.concat(cluster.coordinators().stream(), cluster.workers().stream())
                .mapToDouble(node -> ProcessHandle.of(node.pid())
                        .flatMap(process -> process.info().totalCpuDuration())
                        .map(time -> time.toNanos() / NANOS_A_SECOND)
                        .orElse(Double.NaN))
                .sum();
    }

    @Override
    public void close() {
        cluster.killAll();
        session.close();
    }
}
