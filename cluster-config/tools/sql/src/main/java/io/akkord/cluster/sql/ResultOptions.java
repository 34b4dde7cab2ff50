package io.akkord.cluster.sql;

import io.akkord.api.SettingsException;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.table.engine.Sql;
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

    @Option(names = "--csv", description = "Print CSV, with a header.")
    private boolean csv;

    @Option(
            names = "--rows",
            paramLabel = "N",
            description = "Show so many rows of a table. Default: " + SHOWN_ROWS + "; CSV and JSON have all.")
    private @Nullable Integer rows;

    @Option(
            names = "--out",
            paramLabel = "FILE",
            description = "Write the rows to a file or URL, whole or not at all: .parquet, .csv, .tsv, .json or"
                    + " .jsonl; texts also with .gz, .zst, .bz2 or .xz.")
    private @Nullable String out;

    @Option(names = "--overwrite", description = "Replace a file that is there.")
    private boolean overwrite;

    public ResultWriter writer(Terminal terminal, boolean json) {
        if (csv && json) {
            throw new SettingsException("there is --csv and --json; give one of them");
        } else if (rows != null && (csv || json)) {
            throw new SettingsException(
                    "--rows is for tables, as CSV and JSON have all rows; leave it out, or say LIMIT in a query");
        } else if (rows != null && rows < 0) {
            throw new SettingsException("--rows is " + rows + "; give 0 or more");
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
            throw new SettingsException(
                    "--out " + file + " is " + named + " by its ending; leave out " + (csv ? "--csv" : "--json"));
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
        String last = all.remove(all.size() - 1);
        if (!SqlSession.isQuery(last)) {
            throw new SettingsException("--out takes the rows of the last statement, which is no query: " + last);
        }
        all.add("COPY (" + last + ") TO " + Sql.text(out));
        return all;
    }

    void requireNoFile() {
        if (out != null) {
            throw new SettingsException("--out needs a query; at the prompt, say: copy (QUERY) to " + Sql.text(out));
        }
    }
}
