package io.akkord.cluster.sql;

import io.akkord.api.SettingsException;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.statement.SqlSession;
import io.akkord.table.schema.OutputFormat;
import io.akkord.table.schema.TableException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that say what becomes of rows. */
public final class ResultOptions {

    private static final int SHOWN_ROWS = 100;

    @Option(names = "--csv", description = "Prints all rows as CSV, with a header row.")
    private boolean csv;

    @Option(
            names = "--rows",
            paramLabel = "N",
            description = "Shows at most N rows in table output. The default is " + SHOWN_ROWS
                    + ". CSV and JSON output always includes all rows.")
    private @Nullable Integer rows;

    @Option(
            names = "--out",
            paramLabel = "FILE",
            description = "Writes the result atomically to a file or URL. The extension selects the format: .parquet,"
                    + " .csv, .tsv, .json or .jsonl. Append .gz, .zst, .bz2 or .xz to compress a text format.")
    private @Nullable String out;

    @Option(names = "--overwrite", description = "Replaces the output file if it already exists.")
    private boolean overwrite;

    public ResultWriter writer(Terminal terminal, boolean json) {
        if (csv && json) {
            throw new SettingsException("--csv and --json cannot be combined; use one of them");
        } else if (rows != null && (csv || json)) {
            throw new SettingsException(
                    "--rows applies only to table output, because CSV and JSON include all rows; omit it,"
                            + " or use LIMIT in the query");
        } else if (rows != null && rows < 0) {
            throw new SettingsException("--rows is " + rows + "; it must not be negative");
        }
        if (out != null) {
            requireFormat(out, json);
        }
        Optional<OutputFormat> format =
                csv || json ? Optional.of(csv ? OutputFormat.CSV : OutputFormat.JSON) : Optional.empty();
        return new ResultWriter(terminal, format, rows == null ? SHOWN_ROWS : rows, overwrite);
    }

    private void requireFormat(String file, boolean json) {
        OutputFormat named;
        try {
            named = OutputFormat.ofName(file);
        } catch (TableException unknown) {
            throw new SettingsException("--out: " + unknown.getMessage());
        }
        if ((csv && named != OutputFormat.CSV) || (json && named != OutputFormat.JSON)) {
            throw new SettingsException("--out " + file + " is " + named + " according to its extension; omit "
                    + (csv ? "--csv" : "--json"));
        }
    }

    /** The file to write, if rows are not to be printed. */
    public Optional<String> out() {
        return Optional.ofNullable(out);
    }

    /** The statements, of which the last writes the file, if there is one. */
    List<String> applyTo(List<String> statements) {
        if (out == null) {
            return statements;
        }
        List<String> all = new ArrayList<>(statements);
        String last = all.removeLast();
        if (!SqlSession.isQuery(last)) {
            throw new SettingsException("--out writes the rows of the last statement, which is not a query: " + last);
        }
        all.add("COPY (" + last + ") TO " + Sql.text(out));
        return all;
    }

    void requireNoFile() {
        if (out != null) {
            throw new SettingsException("--out needs a query; at the prompt, use: copy (QUERY) to " + Sql.text(out));
        }
    }
}
