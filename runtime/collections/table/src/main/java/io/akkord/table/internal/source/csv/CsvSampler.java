package io.akkord.table.internal.source.csv;

import io.akkord.storage.StoredFile;
import io.akkord.table.internal.source.GivenOptions;
import io.akkord.table.internal.source.TableFacts;
import io.akkord.table.internal.source.cell.CellFormat;
import io.akkord.table.internal.source.file.ColumnNames;
import io.akkord.table.internal.source.file.FileSet;
import io.akkord.table.internal.source.text.Sampler;
import io.akkord.table.internal.source.text.TextFile;
import io.akkord.table.schema.Column;
import io.akkord.table.schema.TableException;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Guesses the separator and the header from the first file, and the types from all that it is shown. */
final class CsvSampler implements Sampler {
    private final CsvSource source;
    private final ColumnOptions options;
    private final CsvColumns columns;

    /** The first of each kind, by the option that says otherwise. */
    private final Map<String, String> guesses = new LinkedHashMap<>();

    private CsvSettings settings;

    private @Nullable StoredFile first;

    CsvSampler(CsvSource source) {
        this.source = source;
        this.settings = source.settings();

        this.options = ColumnOptions.of(GivenOptions.of(source.options()));
        this.columns = new CsvColumns(source, options);
    }

    @Override
    public Extent sample(TextFile file, Extent limit) throws IOException {
        CsvLayout layout = CsvLayout.of(
                file, settings.withTitles(source.settings().header().isEmpty()));
        if (layout.names().isEmpty()) {
            return new Extent(0, 0);
        }
        match(file, layout);
        noteGuesses(file, layout);
        if (!layout.hasHeader() && !layout.titles().isEmpty()) {
            settings = settings.withTitles(true);
        }
        return read(file, layout, limit, false);
    }

    @Override
    public boolean hasEmptyColumns() {
        return columns.hasEmpty();
    }

    @Override
    public void sampleEmptyColumns(TextFile file, Extent limit) throws IOException {
        read(file, CsvLayout.of(file, settings), limit, true);
    }

    private Extent read(TextFile file, CsvLayout layout, Extent limit, boolean onlyEmpty) throws IOException {
        try (DataRows rows =
                new DataRows(file, settings, layout, 0, file.stored().size())) {
            CsvScanner row = rows.scanner();
            Runnable sampler = columns.sampler(file, layout, rows, onlyEmpty);
            long count = 0;
            for (; limit.isBeyond(count, row.offset()) && rows.next(); count++) {
                sampler.run();
            }
            if (rows.firstRowOfNulls() > 0) {
                guesses.putIfAbsent(
                        layout.quoting() == Quoting.USUAL ? "keep_empty_rows = false" : "a filter in the query",
                        "empty rows are rows of nulls (" + file.place(rows.firstRowOfNulls()) + ")");
            }
            if (rows.firstEmptyRow() > 0) {
                guesses.putIfAbsent(
                        "keep_empty_rows = true", "empty rows are left out (" + file.place(rows.firstEmptyRow()) + ")");
            }
            if (row.hasTrimmed() && !settings.trimsText()) {
                guesses.putIfAbsent("trim = true", "spaces around text are kept");
            }
            return new Extent(count, row.offset());
        }
    }

    @Override
    public Guess guess(String label, long rows, boolean isComplete) throws IOException, SQLException {
        List<String> names = columns.names();
        if (!names.isEmpty()) {
            resolveNamesOfOptions(label);
        }
        List<String> lines = new ArrayList<>();
        guesses.forEach((option, guess) -> lines.add(guess + "; to override, set " + option));
        List<String> inTable = options.inTable(names);
        List<CellFormat> formats = columns.formats(inTable, settings.dialect().separator() != ';', lines);

        return new Guess(
                new CsvFormat(
                        settings,
                        formats,
                        source.files().unionByName() ? Optional.empty() : Optional.ofNullable(first),
                        inTable.equals(names) ? Optional.empty() : Optional.of(names)),
                new TableFacts(
                        label,
                        IntStream.range(0, names.size())
                                .mapToObj(i -> new Column(
                                        inTable.get(i), formats.get(i).type().name()))
                                .toList(),
                        rows,
                        columns.statistics(rows),
                        false,
                        List.copyOf(lines)));
    }

    private void resolveNamesOfOptions(String label) {
        source.typing().types().forEach(given -> columns.require(given.name(), "types", label));
        if (options.typesFromLeft().size() > columns.names().size()) {
            throw new TableException("The option types lists more types than %s has columns: %s"
                    .formatted(label, ColumnNames.shown(columns.names())));
        }
        settings = settings.withNotNull(settings.notNull().stream()
                .map(given -> columns.require(given, "force_not_null", label))
                .toList());
    }

    private void match(TextFile file, CsvLayout layout) throws IOException {
        List<String> names = columns.names();
        if (first == null) {
            first = file.stored();
            if (settings.dialect().separator() == Dialect.NONE) {
                guesses.put(
                        "delim", "cells are separated by '" + layout.dialect().shown() + "'");
            }
            if (settings.header().isEmpty()) {
                guesses.put(
                        "header",
                        layout.hasHeader()
                                ? "row " + layout.rowsAboveData() + " names the columns"
                                : "no row names the columns");
            }
            settings = settings.like(layout);
        } else if (layout.names().size() == 1
                && !Head.of(file, source.settings()).dialect().equals(layout.dialect())
                && names.size() > 1) {
            throw new TableException(
                    "%s has '%s' between its cells, but %s does not; read them as two tables, or set delim"
                            .formatted(FileSet.shown(first), layout.dialect().shown(), FileSet.shown(file.stored())));
        } else if (mayLackHeader(file, layout)) {
            throw new TableException(("%s and %s differ in their columns, %s and %s, but these may be rows of values;"
                            + " set header = false if the files have no header, or else header = true and union_by_name = true")
                    .formatted(
                            FileSet.shown(first),
                            FileSet.shown(file.stored()),
                            ColumnNames.shown(names),
                            ColumnNames.shown(layout.names())));
        } else if (!source.files().unionByName()) {
            ColumnNames.requireSame(first, names, file.stored(), layout.names());
        }
    }

    /**
     * Nothing shows whether a first row of words above words is a header. Files that begin differently suggest that it is
     * not. With {@code union_by_name} differences are expected, but not among the parts that Spark writes.
     */
    private boolean mayLackHeader(TextFile file, CsvLayout layout) {
        List<String> names = columns.names();
        return source.settings().header().isEmpty()
                && layout.hasHeader()
                && layout.quoting() == Quoting.USUAL
                && layout.names().size() == names.size()
                && !ColumnNames.positions(names)
                        .keySet()
                        .equals(ColumnNames.positions(layout.names()).keySet())
                && !Headers.hasWordsAboveValues(layout.table())
                && (!source.files().unionByName() || file.stored().name().startsWith("part-"));
    }

    private void noteGuesses(TextFile file, CsvLayout layout) {
        if (layout.hasRowNames()) {
            guesses.putIfAbsent(
                    "names", "the header lacks a name, so the first column holds row names, as R writes them");
        }
        if (!layout.madeUp().isEmpty()) {
            guesses.putIfAbsent("names", ColumnNames.shown(layout.madeUp()) + " stand for missing or repeated names");
        }
        if (layout.quotesNulls() && settings.quotedNulls().isEmpty()) {
            guesses.putIfAbsent(
                    "allow_quoted_nulls = false", "all cells have quotes, so an empty pair of them is null");
        }
        if (!layout.titles().isEmpty()) {
            guesses.putIfAbsent(
                    "skip",
                    "titles above the table are left out (up to "
                            + file.place(layout.titles().getLast().number()) + ")");
        }
    }
}
