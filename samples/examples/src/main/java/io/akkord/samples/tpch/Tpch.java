package io.akkord.samples.tpch;

import io.akkord.api.SettingsException;
import io.akkord.api.Task;
import io.akkord.api.TaskEnvironment;
import io.akkord.samples.support.GeneratedFiles;
import io.akkord.table.internal.engine.Sql;
import io.trino.tpch.CustomerGenerator;
import io.trino.tpch.Distributions;
import io.trino.tpch.LineItemGenerator;
import io.trino.tpch.NationGenerator;
import io.trino.tpch.OrderGenerator;
import io.trino.tpch.PartGenerator;
import io.trino.tpch.PartSupplierGenerator;
import io.trino.tpch.RegionGenerator;
import io.trino.tpch.SupplierGenerator;
import io.trino.tpch.TextPool;
import io.trino.tpch.TpchColumn;
import io.trino.tpch.TpchEntity;
import io.trino.tpch.TpchTable;
import java.io.IOException;
import java.io.InputStream;
import java.io.Writer;
import java.lang.ref.SoftReference;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The tables and queries of TPC-H, as Trino's generator has them. */
public final class Tpch {
    public static final int QUERIES = 22;
    public static final List<String> TABLES =
            TpchTable.getTables().stream().map(TpchTable::getTableName).toList();

    private static final double LEAST_SCALE = 0.001;

    /** Comments are cut out of one text, which takes seconds to make; below scale 1 it is shorter. */
    private static final int TEXT_BYTES = 300 << 20;

    private static SoftReference<@Nullable TextPool> lastText = new SoftReference<>(null);

    private Tpch() {}

    /** As one statement: a view that it begins with becomes a common table expression. */
    public static String query(int number) throws IOException {
        try (InputStream in = TpchTable.class.getResourceAsStream("queries/q" + number + ".sql")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .replaceAll("--.*", "")
                    .replaceFirst("CREATE OR REPLACE VIEW (\\w+) AS([^;]+);", "WITH $1 AS ($2)")
                    .replace(";", "");
        }
    }

    /** @throws SettingsException if no data can be generated at this scale */
    public static void requireScale(double scale) {
        if (!Double.isFinite(scale) || scale < LEAST_SCALE) {
            throw new SettingsException("--scale is " + scale + "; give " + LEAST_SCALE + " or more");
        }
    }

    /** A folder of Parquet files for each table, in the given folder or else in the usual one. */
    public static GeneratedFiles files(@Nullable Path folder, double scale) throws IOException {
        GeneratedFiles files =
                new GeneratedFiles(GeneratedFiles.folder(folder, "tpch-" + scale), "TPC-H of scale " + scale);
        for (String table : TABLES) {
            IntStream.range(0, parts(table, scale))
                    .forEach(part -> files.add(
                            table, part, "parquet", file -> Task.call(Tpch::generate, table, scale, part, file)));
        }
        return files;
    }

    private static int parts(String table, double scale) {
        return switch (table) {
            case "lineitem", "orders" -> 4 * (int) Math.ceil(2 * scale);
            case "partsupp", "customer", "part" -> (int) Math.ceil(2 * scale);
            default -> 1;
        };
    }

    public static long generate(String table, double scale, int part, String file) throws IOException, SQLException {
        Path lines = Files.createTempFile(TaskEnvironment.current().scratch(), table, ".tbl");
        try {
            try (Writer out = Files.newBufferedWriter(lines)) {
                for (TpchEntity row : rows(table, scale, part + 1)) {
                    String line = row.toLine();
                    out.append(line, 0, line.lastIndexOf('|')).append('\n');
                }
            }
            String columns = Sql.list(
                    TpchTable.getTable(table).getColumns(),
                    column -> column.getColumnName() + ": " + Sql.text(type(column)));
            return GeneratedFiles.write(
                    "FROM read_csv(" + Sql.text(lines)
                            + ", delim = '|', header = false, auto_detect = false, columns = {" + columns + "})",
                    "FORMAT parquet, COMPRESSION zstd",
                    file);
        } finally {
            Files.delete(lines);
        }
    }

    private static Iterable<? extends TpchEntity> rows(String table, double scale, int part) {
        Distributions words = Distributions.getDefaultDistributions();
        TextPool text = text((int) (TEXT_BYTES * Math.min(1, scale)), words);
        int parts = parts(table, scale);
        return switch (table) {
            case "lineitem" -> new LineItemGenerator(scale, part, parts, words, () -> text);
            case "orders" -> new OrderGenerator(scale, part, parts, words, () -> text);
            case "partsupp" -> new PartSupplierGenerator(scale, part, parts, () -> text);
            case "customer" -> new CustomerGenerator(scale, part, parts, words, () -> text);
            case "part" -> new PartGenerator(scale, part, parts, words, () -> text);
            case "supplier" -> new SupplierGenerator(scale, part, parts, words, () -> text);
            case "nation" -> new NationGenerator(words, () -> text);
            default -> new RegionGenerator(words, () -> text);
        };
    }

    private static synchronized TextPool text(int bytes, Distributions words) {
        TextPool text = lastText.get();
        if (text == null || text.size() != bytes) {
            text = new TextPool(bytes, words);
            lastText = new SoftReference<>(text);
        }
        return text;
    }

    private static String type(TpchColumn<?> column) {
        return switch (column.getType().getBase()) {
            case IDENTIFIER -> "BIGINT";
            case DOUBLE -> "DECIMAL(15,2)";
            case INTEGER, DATE, VARCHAR -> column.getType().getBase().name();
        };
    }
}
