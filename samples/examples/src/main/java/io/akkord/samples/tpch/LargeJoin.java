package io.akkord.samples.tpch;

import io.akkord.samples.support.GeneratedFiles;
import io.akkord.samples.support.PlainDuckDb;
import io.akkord.table.Table;
import io.akkord.table.Tables;
import io.akkord.table.internal.engine.Sql;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Three times as many orders as customers, of whom one has half of all orders. The columns are hashes, which nothing compresses, and
 * each is needed after the join. As a customer's columns follow from its key, the answer can be had without a join.
 */
record LargeJoin(long megabytes) {
    private static final int COLUMNS = 8;
    private static final int FILE_MEGABYTES = 16;

    GeneratedFiles files(Path folder) throws IOException {
        long customers = (megabytes << 20) / 4 / (COLUMNS * Long.BYTES);
        int parts = (int) Math.max(1, megabytes / 4 / FILE_MEGABYTES);
        GeneratedFiles files = new GeneratedFiles(folder, "a join of " + megabytes + " MiB");
        files.addRows("customers", "parquet", parts, customers, "i AS key, " + columns("i"));
        files.addRows(
                "orders",
                "parquet",
                3 * parts,
                3 * customers,
                "if(i % 2 = 0, 7, hash(i) % " + customers + ")::BIGINT AS key, " + columns("-i"));
        return files;
    }

    static Table query(Tables tables, Path folder) {
        return tables.sql(
                select(i -> "c.v" + i) + " FROM {0} o JOIN {1} c ON o.key = c.key",
                tables.parquet(folder.resolve("orders").toString()),
                tables.parquet(folder.resolve("customers").toString()));
    }

    static List<List<@Nullable Object>> expected(Path folder) throws SQLException {
        try (PlainDuckDb plain = new PlainDuckDb()) {
            plain.view("o", folder.resolve("orders"));
            return plain.rows(select(i -> hash("key", i)) + " FROM o");
        }
    }

    private static String select(IntFunction<String> ofCustomer) {
        return "SELECT count(*) AS n, "
                + Sql.list(COLUMNS, i -> "sum((o.v" + i + " - " + ofCustomer.apply(i) + ") % 1000) AS s" + i);
    }

    private static String columns(String seed) {
        return Sql.list(COLUMNS, i -> hash(seed, i) + " AS v" + i);
    }

    private static String hash(String seed, int column) {
        return "(hash(" + seed + " * " + COLUMNS + " + " + column + ") >> 1)::BIGINT";
    }
}
