package io.akkord.samples.nexmark;

import io.akkord.cluster.cli.output.Json;
import io.akkord.samples.support.PlainDuckDb;
import io.akkord.table.internal.engine.Sql;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Map;
import java.util.Objects;

/** Compares the files that the queries have written with what DuckDB computes from the same events, by the views in {@code oracle.sql}. */
final class Oracle {

    /** The keys of the queries whose results are updated. Only the last result of a key counts. */
    private static final Map<String, String> KEYS = Map.of(
            "q4", "category", "q15", "key", "q16", "key", "q17", "key", "q18", "bidder, auction", "q19", "auction");

    /** @param rows the number that DuckDB has computed */
    record Comparison(String query, long rows, long missing, long unexpected) {

        boolean isRight() {
            return missing == 0 && unexpected == 0;
        }

        Json json() {
            return Json.object()
                    .put("query", query)
                    .put("rows", rows)
                    .put("missing", missing)
                    .put("unexpected", unexpected);
        }
    }

    private final PlainDuckDb duckDb;
    private final Path results;

    Oracle(PlainDuckDb duckDb, Path events, Path results) throws IOException, SQLException {
        this.duckDb = duckDb;
        this.results = results;
        duckDb.execute("SET threads = " + Runtime.getRuntime().availableProcessors());
        duckDb.execute("SET VARIABLE events = " + Sql.text(events + "/*.jsonl"));
        try (InputStream script = Objects.requireNonNull(Oracle.class.getResourceAsStream("oracle.sql"))) {
            duckDb.execute(new String(script.readAllBytes(), StandardCharsets.UTF_8));
        }
    }

    Comparison compare(String query) throws SQLException {
        duckDb.execute("CREATE OR REPLACE TABLE expected AS FROM " + query);
        duckDb.execute("CREATE OR REPLACE TABLE actual AS FROM expected LIMIT 0");
        load(query);
        if (KEYS.containsKey(query)) {
            duckDb.execute("DELETE FROM actual WHERE rowid NOT IN (SELECT max(rowid) FROM actual GROUP BY "
                    + KEYS.get(query) + ")");
        }
        long rows = count("expected");
        long missing = count("expected EXCEPT ALL FROM actual");
        return new Comparison(query, rows, missing, count("actual") - (rows - missing));
    }

    /** The names of the files sort as their batches do, so rows are loaded in the order in which they were written. */
    private void load(String query) throws SQLException {
        String files = Sql.text(results.resolve(query) + "/**/*.jsonl");
        String markers = Sql.text(results.resolve(query) + "/**/_SUCCESS");
        if (count("glob(" + files + ")") > 0) {
            duckDb.execute(
                    switch (query) {
                        case "q10" -> "INSERT INTO actual BY NAME FROM archived(" + files + ", " + markers + ")";
                        case "q12" -> "INSERT INTO actual BY NAME FROM summed_windows(" + files + ")";
                        default -> "COPY actual FROM " + files + " (FORMAT json)";
                    });
        }
    }

    private long count(String rows) throws SQLException {
        return (Long) Objects.requireNonNull(
                duckDb.rows("SELECT count(*) FROM (FROM " + rows + ")").get(0).get(0));
    }
}
