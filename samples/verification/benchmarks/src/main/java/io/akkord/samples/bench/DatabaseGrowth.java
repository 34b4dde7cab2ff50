package io.akkord.samples.bench;

import com.typesafe.config.ConfigFactory;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.cluster.cli.output.HumanFormat;
import io.akkord.cluster.cli.output.Json;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.cluster.node.AkkordNode;
import io.akkord.cluster.postgres.PostgresServer;
import io.akkord.persistence.postgres.IndexTables;
import io.akkord.samples.bench.clients.Submitters;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;

/** The size of each table and index of a PostgreSQL journal with a short retention, after each tenth of many workflows. */
record DatabaseGrowth(int workflows, Map<String, List<Size>> tables) {

    private static final int SAMPLES = 10;
    private static final int SUBMITTERS = 32;
    private static final int REPLY_BYTES = 3_000;

    /** A table that never stops growing has twice its size of the first half at the end. */
    private static final double MOST_GROWTH = 1.5;

    private static final long NEGLIGIBLE_BYTES = 1 << 20;
    private static final String RETENTION = "akkord.journal { keep-graphs = 200, keep-named-for = 10s }";

    /** The bytes include large values and dead rows. */
    record Size(long bytes, long rows) {}

    static DatabaseGrowth measure(int workflows, Path directory, Terminal terminal) throws Exception {
        DatabaseGrowth growth = new DatabaseGrowth(workflows, new TreeMap<>());
        try (PostgresServer server = PostgresServer.startWithoutSync();
                Connection connection = server.access().connectPatiently("akkord bench names");
                AkkordNode node = start(server, directory)) {
            IndexTables schema = new IndexTables(server.access().schema());
            // The run takes minutes instead of days, so autovacuum has to look more often than once a minute.
            schema.execute(connection, "ALTER SYSTEM SET autovacuum_naptime = '5s'");
            schema.execute(connection, "SELECT pg_reload_conf()");
            for (long sample = 0; sample < SAMPLES; sample++) {
                int from = (int) (sample * workflows / SAMPLES);
                int to = (int) ((sample + 1) * workflows / SAMPLES);
                Submitters.run(SUBMITTERS, to - from, order -> run(node.akkord(), from + order));
                terminal.say(to + " workflows: " + HumanFormat.bytes(growth.sample(schema, connection)));
            }
        }
        terminal.say(
                growth.growing().isEmpty()
                        ? "Every table has levelled off"
                        : "These tables still grow: " + growth.growing());
        return growth;
    }

    private static AkkordNode start(PostgresServer server, Path directory) {
        return AkkordNode.startLocal(ConfigFactory.parseFile(
                        server.writeSettings(directory.resolve("database.conf")).toFile())
                .withFallback(ConfigFactory.parseString(RETENTION))
                .withFallback(ConfigFactory.parseMap(Map.of("akkord.directory", directory.toString())))
                .withFallback(ConfigFactory.load()));
    }

    private static void run(Session akkord, int order) {
        int received = akkord.compute(
                "order-" + order, Task.call(DatabaseGrowth::workflow, order).impure());
        if (received != REPLY_BYTES) {
            throw new IllegalStateException("order " + order + " has received " + received + " bytes");
        }
    }

    private static int workflow(int order) {
        return Session.current()
                .compute(Task.call(DatabaseGrowth::charge, order).effect())
                .length;
    }

    private static byte[] charge(int order) {
        byte[] reply = new byte[REPLY_BYTES];
        new SplittableRandom(order).nextBytes(reply);
        return reply;
    }

    /** Returns the bytes of all tables. */
    private long sample(IndexTables schema, Connection connection) throws SQLException {
        long total = 0;
        for (String table : schema.query(
                connection, "SELECT tablename FROM pg_tables WHERE schemaname = '%s'", row -> row.getString(1))) {
            Size size = schema.query(
                            connection,
                            "SELECT pg_table_size('%1$s." + table + "'), count(*) FROM %1$s." + table,
                            row -> new Size(row.getLong(1), row.getLong(2)))
                    .getFirst();
            total += add(table, size);
            for (Map.Entry<String, Long> index : schema.query(
                    connection,
                    "SELECT indexrelname, pg_relation_size(indexrelid) FROM pg_stat_user_indexes WHERE schemaname = '%s' AND relname = ?",
                    row -> Map.entry(row.getString(1), row.getLong(2)),
                    table)) {
                total += add(index.getKey(), new Size(index.getValue(), size.rows()));
            }
        }
        return total;
    }

    private long add(String relation, Size size) {
        tables.computeIfAbsent(relation, first -> new ArrayList<>()).add(size);
        return size.bytes();
    }

    List<String> growing() {
        return tables.entrySet().stream()
                .filter(table -> grows(table.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    private static boolean grows(List<Size> sizes) {
        long firstHalf =
                sizes.stream().limit(SAMPLES / 2).mapToLong(Size::bytes).max().orElse(0);
        return sizes.getLast().bytes() > Math.max(NEGLIGIBLE_BYTES, (long) (MOST_GROWTH * (double) firstHalf));
    }

    Json json() {
        Json all = Json.object();
        tables.forEach((table, sizes) -> all.put(
                table,
                Json.object()
                        .put("bytes", sizes.stream().map(Size::bytes).toList())
                        .put("rows", sizes.stream().map(Size::rows).toList())));
        return Json.object()
                .put("benchmark", "names")
                .put("graphs", workflows)
                .put("growing", growing())
                .put("tables", all);
    }
}
