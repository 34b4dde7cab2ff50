package io.akkord.table.internal.source.csv;

import io.akkord.storage.Storage;
import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.source.GivenOptions;
import io.akkord.table.internal.source.cell.Cells;
import io.akkord.table.internal.source.file.ColumnNames;
import io.akkord.table.internal.source.text.BadRow;
import io.akkord.table.internal.value.Names;
import io.akkord.table.schema.Column;
import io.akkord.table.schema.OutputFormat;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Makes sure that CSV which the engine has written is read back the same without any option. Most files are, and stay as
 * they are. The others get quotes around all text, and a header whose quotes tell the reader so: see {@link Quoting}.
 * Quotes mean nothing to other programs. The reader itself is asked which header it understands.
 */
public final class CsvOutput {
    /** Text that can be read several times. */
    public interface Bytes {
        InputStream open() throws IOException;
    }

    /** Where the text goes. */
    public enum Target {
        FILE,
        /** A part of a folder, in which the engine has quoted all text. */
        PART,
        /** Scripts cut such output with simple tools, so text that looks like numbers is no reason for quotes. */
        STREAM,
        /** All text is quoted, because a spreadsheet may split cells at another separator. */
        SPREADSHEET
    }

    /** How a warning about written CSV begins. */
    private static final String WARNING = "wrote CSV ";

    private static final CsvSettings NO_OPTIONS = CsvSettings.of(GivenOptions.none(), Integer.MAX_VALUE);
    private static final int TRIED_NAMES = 8;

    private final List<Column> columns;
    private final BitSet texts = new BitSet();
    private final Dialect dialect;
    private final List<Bytes> pieces;
    private final WrittenRows rows;

    /** @param pieces of whole rows, of which the first is the header */
    public CsvOutput(List<Column> columns, OutputFormat format, List<Bytes> pieces) {
        this.columns = columns;
        this.dialect = new Dialect(
                format == OutputFormat.TSV ? '\t' : ',',
                '"',
                Dialect.NONE,
                Dialect.NONE,
                false,
                Integer.MAX_VALUE,
                Optional.empty());
        this.pieces = pieces;
        IntStream.range(0, columns.size()).filter(i -> isText(columns.get(i))).forEach(texts::set);
        this.rows = new WrittenRows(dialect, texts);
    }

    /** Whether the values of a column may be spelled in any way. */
    public static boolean isText(Column column) {
        return column.type().matches("(?s)VARCHAR|JSON|BLOB|BIT|VARIANT|(ENUM|UNION)\\(.*\\)");
    }

    /**
     * Reads the pieces, and returns the whole file with other quotes if it needs them.
     *
     * @param warnings is told of text that the file does not mark as such
     */
    public Optional<Storage.Content> requoted(Target target, Consumer<String> warnings) throws IOException {
        if (columns.size() > ColumnNames.LIMIT) {
            return Optional.empty();
        }
        if (target == Target.PART && readAs(rows.headOf(pieces.getFirst())).equals(Optional.of(Quoting.BY_TYPE))) {
            return Optional.empty();
        }
        for (Bytes piece : pieces) {
            rows.add(piece);
        }
        if (target != Target.SPREADSHEET
                && !rows.wouldBeChanged()
                && (target == Target.STREAM || !rows.haveTextLikeOtherTypes())
                && readAs(rows.head()).isPresent()) {
            warnOfUnmarkedText(warnings);
            return Optional.empty();
        }
        BitSet header = chooseHeader();
        Optional<Quoting> understood = readAs(headWith(header));
        if (understood.isEmpty()) {
            warnings.accept(
                    WARNING + "whose header is not recognized as such; read it with header = true and skip = 0");
        }
        if (!understood.equals(Optional.of(Quoting.BY_TYPE))) {
            warnOfUnmarkedText(warnings);
        }
        return Optional.of(out -> write(header, pieces, out));
    }

    private void warnOfUnmarkedText(Consumer<String> warnings) {
        List<String> names =
                rows.textsLikeOtherTypes().mapToObj(i -> columns.get(i).name()).toList();
        if (!names.isEmpty()) {
            warnings.accept(WARNING + "in which text looks like numbers, dates or booleans; read it with types = {"
                    + Sql.list(names, name -> Sql.text(name) + ": 'VARCHAR'") + "}");
        }
    }

    private byte[] headWith(BitSet header) throws IOException {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        write(header, List.of(() -> new ByteArrayInputStream(rows.head())), text);
        return text.toByteArray();
    }

    /** The first choice of quoted names that tells the reader enough, or else the one that tells it most. */
    private BitSet chooseHeader() throws IOException {
        BitSet best = names(name -> true);
        int bestRank = -1;
        for (BitSet candidate : headers()) {
            int rank = readAs(headWith(candidate)).map(Quoting::ordinal).orElse(-1);
            if (rank >= rows.needed().ordinal()) {
                return candidate;
            }
            if (rank > bestRank) {
                best = candidate;
                bestRank = rank;
            }
        }
        return best;
    }

    private List<BitSet> headers() {
        BitSet special = names(Quoting::isSpecial);
        BitSet byType = names(name -> Quoting.isSpecial(name) || Cells.looksLikeValue(name));
        byType.or(texts);
        List<BitSet> bases = List.of(byType, special, names(name -> true));
        List<BitSet> headers = new ArrayList<>(bases);
        for (BitSet base : bases) {
            IntStream.range(0, columns.size())
                    .filter(i -> !special.get(i))
                    .limit(TRIED_NAMES)
                    .forEach(i -> {
                        BitSet other = (BitSet) base.clone();
                        other.flip(i);
                        headers.add(other);
                    });
        }
        return headers;
    }

    private BitSet names(Predicate<String> test) {
        BitSet found = new BitSet();
        IntStream.range(0, columns.size())
                .filter(i -> test.test(columns.get(i).name()))
                .forEach(found::set);
        return found;
    }

    /** What the reader makes of the quotes of a file that begins so; empty if it does not find the table. */
    private Optional<Quoting> readAs(byte[] start) throws IOException {
        String text = new String(start, StandardCharsets.UTF_8);
        try {
            Head head = Head.of(
                    () -> new ByteArrayInputStream(start),
                    text,
                    dialect.separator() == ',' ? ".csv" : ".tsv",
                    NO_OPTIONS);
            CsvLayout layout = CsvLayout.of(head, NO_OPTIONS);
            boolean isFound = layout.hasHeader()
                    && layout.rowsAboveData() == 1
                    && layout.dialect().separator() == dialect.separator()
                    && layout.names().equals(Names.of(columns))
                    && !layout.quotesNulls()
                    && !text.startsWith("\ufeff");
            return isFound ? Optional.of(layout.quoting()) : Optional.empty();
        } catch (BadRow misread) {
            return Optional.empty();
        }
    }

    private void write(BitSet header, List<Bytes> source, OutputStream out) throws IOException {
        CsvPrinter printer = new CsvPrinter(out, dialect, rows.isOneTypedColumn());
        boolean isHeader = true;
        for (Bytes piece : source) {
            try (CsvScanner row = new CsvScanner(piece.open(), dialect, false)) {
                while (row.next()) {
                    if (isHeader) {
                        printer.printHeader(row, header);
                    } else {
                        printer.print(row, texts);
                    }
                    isHeader = false;
                }
            }
        }
        printer.flush();
    }
}
