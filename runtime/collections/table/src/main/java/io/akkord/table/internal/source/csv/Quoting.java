package io.akkord.table.internal.source.csv;

import io.akkord.table.internal.source.cell.Cells;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What the quotes of a file reveal. Most programs quote all names of a header, or only those that need it. Other headers
 * come from programs that quote by the type of a column, as {@link CsvOutput} and DuckDB's {@code FORCE_QUOTE} do.
 */
enum Quoting {
    /** The file may be from a person or a spreadsheet, with padding, empty rows and totals. */
    USUAL,
    /** All names are quoted, but too few are free of special characters to show a pattern. Each row is data. */
    LITERAL,
    /** Each row is data, and a column of quoted values is text. */
    BY_TYPE;

    private static final Pattern SPECIAL =
            Pattern.compile("[,;|\"#\\p{Cc}\ufeff]|^\\p{javaWhitespace}|\\p{javaWhitespace}$|^$");

    /** @param table begins with its header */
    static Quoting of(List<Head.Row> table) {
        Head.Row header = table.getFirst();
        List<String> bare = IntStream.range(0, header.width())
                .filter(column -> !header.isQuoted(column) && !isNumeralAboveNumbers(table, column))
                .mapToObj(header.written()::get)
                .filter(name -> !name.isEmpty())
                .toList();
        // Some programs quote whatever has a space in it.
        boolean allowsSpaces = bare.stream().anyMatch(name -> name.contains(" "));
        Predicate<String> needsNoQuotes = cell -> !isSpecial(cell) && (allowsSpaces || !cell.contains(" "));
        if (!bare.isEmpty() && cells(header, true).anyMatch(needsNoQuotes)) {
            return quotesNumbersToo(table) ? USUAL : BY_TYPE;
        }
        if (header.written().stream().filter(name -> !isSpecial(name)).count() > 1) {
            return USUAL;
        }
        if (header.isAllQuoted()) {
            // A numeral needs its quotes too, to be known as a name.
            boolean hasNoChoice =
                    header.written().stream().allMatch(name -> isSpecial(name) || Cells.looksLikeValue(name));
            return hasNoChoice
                            && table.stream().flatMap(row -> cells(row, false)).anyMatch(cell -> !cell.isEmpty())
                            && table.stream()
                                    .skip(1)
                                    .flatMap(row -> cells(row, true))
                                    .anyMatch(cell -> !isSpecial(cell))
                    ? BY_TYPE
                    : LITERAL;
        }
        return bare.size() == 1
                        && !header.cells().contains("")
                        && table.stream().flatMap(row -> cells(row, true)).anyMatch(needsNoQuotes)
                ? BY_TYPE
                : USUAL;
    }

    /** A program that quotes only text leaves a name such as 2023 bare, so that reveals nothing. */
    private static boolean isNumeralAboveNumbers(List<Head.Row> table, int column) {
        Head.Row header = table.getFirst();
        return Cells.looksLikeValue(header.cell(column))
                && cells(header, true).noneMatch(Cells::looksLikeValue)
                && table.stream().skip(1).anyMatch(row -> !row.cell(column).isEmpty() && !row.isQuoted(column));
    }

    /** Whether a row above nothing but nulls is a header as {@link CsvOutput} writes it. Other programs quote dates and codes. */
    static boolean marksNumeralsAsNames(Head.Row row) {
        return of(List.of(row)) != USUAL && cells(row, true).allMatch(cell -> cell.matches("0|[1-9]\\d*%?"));
    }

    /**
     * A writer that quotes by type also quotes the names of its text columns, so quoted numbers below a bare name contradict that.
     * If all columns are text, {@link CsvOutput} leaves one name bare: the first that allows it, or one with a space.
     */
    private static boolean quotesNumbersToo(List<Head.Row> table) {
        Head.Row header = table.getFirst();
        boolean hasOneBareName = cells(header, false).count() == 1;
        return IntStream.range(0, header.width())
                .filter(column ->
                        !isSpecial(header.written().get(column)) && !Cells.looksLikeValue(header.cell(column)))
                .skip(hasOneBareName ? 1 : 0)
                .filter(column -> !header.isQuoted(column)
                        && !(hasOneBareName && header.cell(column).contains(" ")))
                .anyMatch(column ->
                        table.stream().anyMatch(row -> Cells.looksLikeValue(row.cell(column)) && row.isQuoted(column)));
    }

    /** Whether a writer has a reason to quote it, whatever its type. */
    static boolean isSpecial(String cell) {
        return SPECIAL.matcher(cell).find();
    }

    /** Whether, in some column, the first row is quoted and all others are not, or the reverse, without any need. */
    static boolean setsFirstRowApart(List<Head.Row> table) {
        Head.Row first = table.getFirst();
        return IntStream.range(0, first.width())
                .filter(column -> !Headers.isMissing(first.cell(column)))
                .anyMatch(column -> {
                    List<Head.Row> filled = table.stream()
                            .filter(row -> !Headers.isMissing(row.cell(column)))
                            .toList();
                    return filled.size() > 1
                            && filled.stream().skip(1).allMatch(row -> row.isQuoted(column) != first.isQuoted(column))
                            && filled.stream()
                                    .anyMatch(row -> row.isQuoted(column)
                                            && !isSpecial(row.written().get(column))
                                            && !row.cell(column).contains(" "))
                            && filled.stream()
                                    .allMatch(row -> !row.isQuoted(column) || Cells.looksLikeValue(row.cell(column)));
                });
    }

    /**
     * Whether a row with a quoted line break could as well be several rows with two stray quotes: each of its lines has
     * the width of the table. Commas are common in text, so with them a column of numbers or dates must line up too, and
     * the first one of a later line must not be followed by a space.
     */
    static boolean mayBeStray(CsvScanner row, Pattern delimiter) {
        if (row.cells() < 2
                || IntStream.range(0, row.cells()).filter(row::isQuoted).count() > 1) {
            return false;
        }
        List<String[]> lines =
                row.rowText().lines().map(line -> delimiter.split(line, -1)).toList();
        return lines.stream().allMatch(cells -> cells.length == row.cells())
                && (delimiter.pattern().equals("\t")
                        || (lines.stream().skip(1).noneMatch(cells -> cells[1].startsWith(" "))
                                && IntStream.range(0, row.cells())
                                        .anyMatch(column -> lines.stream()
                                                .allMatch(cells -> Cells.looksLikeValue(cells[column])))));
    }

    private static Stream<String> cells(Head.Row row, boolean areQuoted) {
        return IntStream.range(0, row.width())
                .filter(i -> row.isQuoted(i) == areQuoted)
                .mapToObj(row.written()::get);
    }
}
