package io.akkord.table.internal.source.csv;

import io.akkord.table.internal.source.TableFacts;
import io.akkord.table.internal.source.cell.CellFormat;
import io.akkord.table.internal.source.cell.CellType;
import io.akkord.table.internal.source.cell.ColumnGuess;
import io.akkord.table.internal.source.cell.FormatChoice;
import io.akkord.table.internal.source.cell.Typing;
import io.akkord.table.internal.source.file.ColumnNames;
import io.akkord.table.internal.source.text.TextFile;
import io.akkord.table.schema.TableException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Guesses the types of the columns of CSV files from their sampled rows. */
final class CsvColumns {
    /** What the sample has shown of one column. */
    private static final class Sampled {
        final String name;
        final ColumnGuess guess;
        String nullWord = "";
        boolean isQuotedText;
        boolean hasBareValue;
        boolean wasEmpty;

        Sampled(String name, ColumnGuess guess) {
            this.name = name;
            this.guess = guess;
        }

        boolean isText() {
            return isQuotedText && !hasBareValue && !guess.isText();
        }

        boolean isEmpty() {
            return guess.isUnknown() && !isQuotedText;
        }
    }

    private final CsvSource source;
    private final ColumnOptions options;
    private final Map<String, Sampled> columns = new LinkedHashMap<>();

    CsvColumns(CsvSource source, ColumnOptions options) {
        this.source = source;
        this.options = options;
    }

    List<String> names() {
        return columns.values().stream().map(column -> column.name).toList();
    }

    boolean hasEmpty() {
        return columns.values().stream().anyMatch(Sampled::isEmpty);
    }

    /** Returns what takes the present row of a file. */
    Runnable sampler(TextFile file, CsvLayout layout, DataRows rows, boolean onlyEmpty) {
        List<Sampled> own = layout.names().stream().map(this::column).toList();
        own.forEach(column -> column.wasEmpty |= onlyEmpty && column.isEmpty());
        int[] cells = IntStream.range(0, own.size())
                .filter(cell -> !onlyEmpty || own.get(cell).wasEmpty)
                .toArray();
        Supplier<String> place = () -> file.place(rows.scanner().row());
        return () -> {
            for (int cell : cells) {
                if (!rows.isNull(cell)) {
                    add(own.get(cell), rows, cell, layout.quoting(), place);
                }
            }
        };
    }

    private static void add(Sampled column, DataRows rows, int cell, Quoting quoting, Supplier<String> place) {
        CsvScanner row = rows.scanner();
        column.hasBareValue |= !row.isQuoted(cell);
        column.isQuotedText |= quoting == Quoting.BY_TYPE && row.isQuoted(cell) && !column.guess.isGiven();
        if (!rows.isMissing(cell)) {
            column.guess.add(row.bytes(), row.start(cell), row.end(cell), place);
        } else if (column.nullWord.isEmpty()) {
            column.nullWord = ColumnNames.quoted(row.text(cell));
        }
    }

    /** The name in the files of a column that an option names. */
    String require(String given, String option, String label) {
        return names().stream()
                .filter(name -> options.means(given, name))
                .findFirst()
                .orElseThrow(() -> new TableException("The option %s names %s, but the columns of %s are %s"
                        .formatted(option, ColumnNames.quoted(given), label, ColumnNames.shown(names()))));
    }

    /** Chooses the formats, and adds a line to the guesses for each choice that may surprise. */
    List<CellFormat> formats(List<String> inTable, boolean isPointUsual, List<String> guesses) {
        FormatChoice choice = new FormatChoice(
                source.typing(),
                columns.values().stream()
                        .filter(column -> !column.isText())
                        .map(column -> column.guess)
                        .toList(),
                isPointUsual);
        List<CellFormat> formats = new ArrayList<>();
        List<Sampled> typed = new ArrayList<>();

        for (Sampled column : columns.values()) {
            CellFormat format =
                    column.isText() ? CellFormat.TEXT : choice.choose(inTable.get(formats.size()), column.guess);
            formats.add(column.isEmpty() ? CellFormat.UNSAMPLED : format);
            if (format.type().kind() != CellType.Kind.TEXT) {
                typed.add(column);
            }
        }
        typed.stream()
                .filter(column -> !column.nullWord.isEmpty())
                .findFirst()
                .ifPresent(column -> guesses.add(column.nullWord + " means null in column "
                        + ColumnNames.quoted(column.name) + "; to override, set nullstr"));
        note(
                typed.stream().filter(column -> !column.hasBareValue && !column.guess.isGiven()),
                "are not read as text, although their values have quotes",
                guesses);
        note(
                columns.values().stream().filter(Sampled::isText),
                "are text, because the file quotes by type and their values have quotes",
                guesses);
        guesses.addAll(choice.guesses());
        return List.copyOf(formats);
    }

    List<TableFacts.Statistics> statistics(long rows) {
        return columns.values().stream()
                .map(column -> column.guess.statistics(rows))
                .toList();
    }

    private static void note(Stream<Sampled> columns, String guess, List<String> guesses) {
        List<String> names = columns.map(column -> column.name).toList();
        if (!names.isEmpty()) {
            guesses.add("the columns " + ColumnNames.shown(names) + " " + guess + "; to override, set types");
        }
    }

    private Sampled column(String name) {
        Typing typing = source.typing();
        return columns.computeIfAbsent(
                ColumnNames.key(name),
                key -> new Sampled(
                        name,
                        givenType(name, columns.size())
                                .map(typing::given)
                                .orElseGet(
                                        () -> typing.among(source.allVarchar() ? List.of() : options.candidates()))));
    }

    private Optional<CellType> givenType(String name, int position) {
        return position < options.typesFromLeft().size()
                ? Optional.of(options.typesFromLeft().get(position))
                : source.typing().types().stream()
                        .filter(given -> options.means(given.name(), name))
                        .findFirst()
                        .map(given -> CellType.of(given.type()));
    }
}
