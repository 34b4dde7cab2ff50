package io.akkord.samples.bench.table;

import io.akkord.cluster.node.FileTrees;
import io.akkord.samples.bench.compare.DataBench;
import io.akkord.samples.support.PlainDuckDb;
import io.akkord.table.Table;
import io.akkord.table.Tables;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Measures from the first look at the files to the answer, and compares that with plain DuckDB's.
 *
 * @param sorted the folder that sorted rows are written to
 */
record TableBench(Tables tables, Path data, Path sorted, DataBench bench) {
    private static final int SHORT_RUNS_FOR_ONE = 20;

    /** @param runs seconds of each */
    record Outcome(String name, List<Double> runs, double value, boolean right) {}

    Outcome measure(TableCase what) throws SQLException, IOException {
        List<Double> values = new ArrayList<>();
        List<Double> seconds = bench.time(1, () -> {
            if (what.sorts()) {
                query(what).write().overwrite().parquet(sorted.toString());
            } else {
                values.addAll(query(what).toList(Double.class));
            }
        });
        try (PlainDuckDb plain = new PlainDuckDb()) {
            plain.view("facts", data.resolve("parquet/facts"));
            plain.view("weights", data.resolve("parquet/weights"));
            if (what.sorts()) {
                plain.view("sorted", sorted);
                values.add(number(plain, TableCase.checksum("FROM sorted")));
                FileTrees.delete(sorted);
            }
            double expected = number(plain, what.sorts() ? TableCase.checksum(what.sql()) : what.sql());
            return new Outcome(
                    what.name(),
                    seconds,
                    values.getFirst(),
                    values.stream().allMatch(value -> PlainDuckDb.agree(expected, value)));
        }
    }

    /** All rows of a CSV file that has ten. */
    Outcome tenRows(String name) {
        List<Long> sums = new ArrayList<>();
        List<Double> seconds = bench.time(
                SHORT_RUNS_FOR_ONE,
                () -> sums.add(read("csv", "ten").rows().stream()
                        .mapToLong(row -> row.getLong("id"))
                        .sum()));
        return new Outcome(
                name,
                seconds,
                sums.getFirst(),
                sums.stream().allMatch(sum -> sum == LongStream.range(0, 10).sum()));
    }

    private Table query(TableCase what) {
        return tables.sql(
                what.sql(),
                Stream.of("facts", "weights")
                        .filter(what.sql()::contains)
                        .collect(Collectors.toMap(
                                name -> name, name -> read(what.format(), what.format() + "/" + name))));
    }

    private Table read(String format, String folder) {
        String url = data.resolve(folder).toString();
        return format.equals("csv") ? tables.csv(url) : tables.parquet(url);
    }

    private static double number(PlainDuckDb plain, String sql) throws SQLException {
        return (Double) Objects.requireNonNull(plain.rows(sql).getFirst().getFirst());
    }
}
