package io.akkord.samples.tpch;

import io.akkord.api.Durability;
import io.akkord.api.GraphOptions;
import io.akkord.api.Task;
import io.akkord.cluster.process.ProcessCluster;
import io.akkord.samples.support.Footprint;
import io.akkord.samples.support.KilledCluster;
import io.akkord.samples.support.Repeats;
import io.akkord.table.Row;
import io.akkord.table.Table;
import io.akkord.table.Tables;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Processes that answer queries on the tables of TPC-H, and may all be killed in the middle of one. For one thread. */
final class TpchCluster implements AutoCloseable {
    private final KilledCluster cluster;
    private final Path data;
    private final UnaryOperator<Tables> settings;

    TpchCluster(ProcessCluster.Plan plan, Path data, UnaryOperator<Tables> settings) {
        ProcessCluster processes = ProcessCluster.start(plan);
        this.cluster = new KilledCluster(processes);
        this.data = data;
        this.settings = settings;
        // Connecting and joining are no part of the first query; loading the engine is.
        Footprint.of(processes, cluster.session());
    }

    /** Lists the files and plans anew each time. */
    Table query(String sql) {
        Tables tables = settings.apply(Tables.in(cluster.session()));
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
        return cluster.despiteKills(
                rows, options, List.of(status -> status.recorded() >= Math.max(1, status.tasks() / 2)));
    }

    /** Those that have hit a query. */
    int kills() {
        return cluster.kills();
    }

    /** Of each kill; once this is closed. */
    List<Repeats> repeats() {
        return cluster.repeats();
    }

    double cpuSeconds() {
        return cluster.cpuSeconds();
    }

    @Override
    public void close() {
        cluster.close();
    }
}
