package io.akkord.samples.bench.table;

import com.fasterxml.jackson.databind.JsonNode;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.cli.output.Json;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.samples.bench.compare.PeerOptions;
import io.akkord.samples.support.Load;
import io.akkord.samples.support.PlainDuckDb;
import io.akkord.samples.support.RunDirectory;
import io.akkord.samples.support.RunOptions;
import io.akkord.samples.tpch.Tpch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Measures other systems on the files and queries of {@code akkord run tpch}. */
@Command(
        name = "tpch-peers",
        description = {
            "Measures the 22 TPC-H queries on DuckDB and Spark.",
            "The files and queries are those of `akkord run tpch`. Each query runs once on DuckDB with all cores, and"
                    + " with --peers also on Spark. The report shows the elapsed time of all queries.",
            "The exit code is 0 only if each of Spark's results has as many rows as DuckDB's, and the same sum of all"
                    + " numbers."
        })
public final class TpchPeersCommand implements Callable<Integer> {

    /** Spark rounds the quotient of two decimals to six places, while DuckDB computes a double. */
    private static final double TOLERANCE = 1e-5;

    private record Answer(String name, double seconds, int rows, double sum) {

        boolean isGivenBy(JsonNode line) {
            return line.path("case").asText().equals(name)
                    && line.path("rows").asInt(-1) == rows
                    && Math.abs(line.path("value").asDouble(Double.NaN) - sum) <= TOLERANCE * (1 + Math.abs(sum));
        }
    }

    private final Terminal terminal;

    @Option(
            names = "--scale",
            description = "Sets the scale factor. A factor of 1 generates six million line items. Default:"
                    + " ${DEFAULT-VALUE}.")
    private double scale = 1;

    @Option(
            names = "--data",
            paramLabel = "DIR",
            description = "Sets the directory in which the input data is generated and kept. Default: a directory in"
                    + " .akkord/data.")
    private @Nullable Path data;

    @Mixin
    private PeerOptions peers = new PeerOptions();

    @Mixin
    private RunOptions run = new RunOptions();

    public TpchPeersCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws IOException, InterruptedException, SQLException {
        Tpch.requireScale(scale);
        RunDirectory directory = run.directory("tpch-peers");
        Path files = Tpch.files(data, scale).make(directory, terminal);
        Path queries = Files.createDirectory(directory.path().resolve("queries"));
        for (int number = 1; number <= Tpch.QUERIES; number++) {
            Files.writeString(queries.resolve(name(number) + ".sql"), Tpch.query(number));
        }
        List<JsonNode> spark =
                peers.lines("spark_tpch.py", List.of("--data=" + files, "--queries=" + queries), directory, terminal);
        List<Answer> duckDb = measureDuckDb(files);
        report("duckdb", duckDb.stream().mapToDouble(Answer::seconds).sum(), Json.object());
        return !peers.isWanted() || compare(spark, duckDb) ? ExitCode.OK : ExitCode.FAILED;
    }

    private static String name(int number) {
        return String.format(Locale.ROOT, "q%02d", number);
    }

    private List<Answer> measureDuckDb(Path files) throws IOException, SQLException {
        try (PlainDuckDb plain = new PlainDuckDb()) {
            plain.execute("SET threads = " + Runtime.getRuntime().availableProcessors());
            for (String table : Tpch.TABLES) {
                plain.view(table, files.resolve(table));
            }
            List<Answer> answers = new ArrayList<>();
            for (int number = 1; number <= Tpch.QUERIES; number++) {
                String sql = Tpch.query(number);
                long start = System.nanoTime();
                List<List<@Nullable Object>> rows = plain.rows(sql);
                double seconds = (System.nanoTime() - start) / 1e9;
                answers.add(new Answer(name(number), seconds, rows.size(), sum(rows)));
                terminal.say(String.format(Locale.ROOT, "  measured duckdb %s in %.2f s", name(number), seconds));
            }
            return answers;
        }
    }

    private static double sum(List<List<@Nullable Object>> rows) {
        return rows.stream()
                .flatMap(List::stream)
                .mapToDouble(value -> value instanceof Number number ? number.doubleValue() : 0)
                .sum();
    }

    private boolean compare(List<JsonNode> spark, List<Answer> duckDb) {
        List<String> different = duckDb.stream()
                .filter(answer -> spark.stream().noneMatch(answer::isGivenBy))
                .map(Answer::name)
                .toList();
        if (!different.isEmpty()) {
            terminal.error("Spark and DuckDB disagree on " + String.join(", ", different));
        }
        double seconds = spark.stream()
                .mapToDouble(line -> line.path("seconds").asDouble(Double.NaN))
                .sum();
        report("spark", seconds, Json.object().put("agrees", different.isEmpty()));
        return different.isEmpty();
    }

    private void report(String system, double seconds, Json line) {
        terminal.say(String.format(Locale.ROOT, "%-7s %.1f s for all queries", system, seconds));
        run.print(
                terminal,
                line.put("benchmark", "tpch-peers")
                        .put("system", system)
                        .put("scale", scale)
                        .put("seconds", seconds)
                        .put("load", Load.average()));
    }
}
