package io.akkord.samples.bench.table;

import io.akkord.samples.support.GeneratedFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * One query on files of one format.
 *
 * @param sql on the tables {@code facts} and {@code weights}; gives one number, unless it sorts
 */
record TableCase(String what, String format, String sql) {
    private static final int FILES = 16;
    private static final List<String> FORMATS = List.of("csv", "parquet");

    static List<TableCase> all() {
        return FORMATS.stream()
                .flatMap(format -> Stream.of(
                        new TableCase("group-1k", format, grouped("grp")),
                        new TableCase("group-1m", format, grouped("key")),
                        new TableCase(
                                "join",
                                format,
                                "SELECT sum(x * w)::DOUBLE FROM facts JOIN weights ON facts.key = weights.key"),
                        new TableCase("sort", format, "SELECT * FROM facts ORDER BY x")))
                .toList();
    }

    private static String grouped(String key) {
        return "SELECT sum(s * m)::DOUBLE FROM (SELECT sum(x) AS s, avg(x) AS m FROM facts GROUP BY " + key + ")";
    }

    /** The same rows in each format; there is a key, with its weight, for ten of them. */
    static GeneratedFiles files(Path folder, long rows) throws IOException {
        GeneratedFiles files = new GeneratedFiles(folder, "tables of " + rows + " rows");
        String facts = "i AS id, (hash(3 * i) % 1000)::INTEGER AS grp, (hash(3 * i + 1) % " + rows / 10
                + ")::INTEGER AS key, hash(3 * i + 2) % 1000000 / 100 AS x";
        for (String format : FORMATS) {
            files.addRows(format + "/facts", format, FILES, rows, facts);
            files.addRows(format + "/weights", format, 1, rows / 10, "i::INTEGER AS key, hash(-i) % 10000 / 100 AS w");
        }
        files.addRows("ten", "csv", 1, 10, facts);
        return files;
    }

    String name() {
        return what + "-" + format;
    }

    /** Whether its rows are written to Parquet files. */
    boolean sorts() {
        return what.equals("sort");
    }

    /** A number that depends on the order of a query's rows. */
    static String checksum(String rows) {
        return "SELECT sum(x::DOUBLE * n) FROM (SELECT x, row_number() OVER () AS n FROM (" + rows + "))";
    }
}
