package io.akkord.table.internal.source.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import io.akkord.formats.json.JsonSyntax;
import io.akkord.table.internal.source.cell.Cells;
import io.akkord.table.internal.source.file.ColumnNames;
import io.akkord.table.internal.source.text.BadRow;
import io.akkord.table.internal.source.text.SkipListener;
import io.akkord.table.internal.source.text.TextFile;
import java.io.CharConversionException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The rows of JSON text: the elements of its one array, or else the values that follow each other. */
final class JsonRows {
    /** The column of rows that are no objects. */
    static final String VALUE = "json";

    static final JsonFactory FACTORY = JsonSyntax.newFactory(ColumnNames.MAX_DEPTH, Integer.MAX_VALUE);

    private static final int LINES_OF_A_BROKEN_ROW = 4;
    private static final Pattern ARRAY = Pattern.compile("\\s*\\[\\s*([\\[\\]{\"]|[-+.\\w]+\\s*,)");
    private static final Pattern OBJECT_OVER_LINES =
            Pattern.compile("[{,] *[\r\n]\\s*+\"[^\"\r\n]*+\" *:|\\[ *[\r\n]++[ \t]++[{\"\\d]");
    private static final Pattern LINE_WITH_OBJECT = Pattern.compile("(?m)^[ \t]*\\{");

    /** Is shown the fields of each row. */
    interface Visitor {
        /** The parser is at the first token of the value, and is to be left at its last. */
        void field(String name, JsonParser value) throws IOException;

        /** Whether to go on. */
        boolean endRow() throws IOException;

        /** Whether the fields of a row can be taken back. If not, a line's syntax is checked before they are shown. */
        boolean canUndo();
    }

    private final int maxRowBytes;
    private final JsonSettings settings;
    private final SkipListener listener;
    private final boolean isOneValue;
    private boolean needsObjects;
    private long serial;
    private long count;
    private long fetched;
    private long fetchedBeforeRow;

    JsonRows(JsonSettings settings, SkipListener listener) {
        this.settings = settings;
        this.listener = listener;
        this.isOneValue = !settings.records().orElse(true);
        this.needsObjects = settings.records().orElse(false);
        this.maxRowBytes = settings.maxRowBytes();
    }

    /** A number that differs for each row, also within a line. */
    long serial() {
        return serial;
    }

    /** Passes over a field for which the table has no place if errors are ignored, and else fails. */
    void skipUnknown(String field, String column, String problem) {
        if (!settings.skipsBadRows()) {
            throw ValueReader.unforeseen(BadRow.Kind.FATAL, this, column, problem);
        }
        listener.skippedField(field);
    }

    /** How many rows have ended, or lines where the text is read line by line. */
    long count() {
        return count;
    }

    /** About how many bytes they have. */
    long bytes() {
        return fetched;
    }

    void read(TextFile file, long from, long to, Visitor visitor) throws IOException {
        try (InputStream text = file.open(from, to)) {
            if (settings.skipsBadRows() && hasLines(file)) {
                needsObjects |=
                        !isOneValue && LINE_WITH_OBJECT.matcher(file.head()).find();
                readLines(new ByteLines(text, maxRowBytes), visitor);
                return;
            }
            try {
                readValues(text, visitor);
            } catch (BadRow bad) {
                throw settings.skipsBadRows() && bad.canBeSkipped()
                        ? bad.fatal("such a row can only be skipped in JSON Lines; if the file has that"
                                + " format, set format = 'newline_delimited'")
                        : bad;
            }
        }
    }

    /** Only the start of the file counts, so that all its pieces are read alike. */
    private boolean hasLines(TextFile file) throws IOException {
        return settings.layout() == JsonSettings.Layout.AUTO
                ? !ARRAY.matcher(file.head()).lookingAt()
                        && !OBJECT_OVER_LINES.matcher(file.head()).find()
                        && !firstValueSpansLines(file.head())
                : settings.layout() == JsonSettings.Layout.NEWLINE_DELIMITED;
    }

    /** The head may end inside the value. A broken line of JSON Lines, however, fails within the next two lines. */
    private static boolean firstValueSpansLines(String head) throws IOException {
        try (JsonParser parser = FACTORY.createParser(head.strip())) {
            try {
                parser.nextToken();
                parser.skipChildren();
                return parser.currentTokenLocation().getLineNr() > 1;
            } catch (JsonProcessingException broken) {
                return parser.currentLocation().getLineNr() > LINES_OF_A_BROKEN_ROW;
            }
        }
    }

    private void readValues(InputStream text, Visitor visitor) throws IOException {
        try (JsonParser parser = FACTORY.createParser(new Limited(text))) {
            boolean isArray = startsArray(parser.nextToken());
            int depth = isArray ? 1 : 0;
            for (JsonToken next = isArray ? parser.nextToken() : parser.currentToken();
                    next != null && next != JsonToken.END_ARRAY;
                    next = parser.nextToken()) {
                boolean isGood = readOrSkip(parser, depth, visitor);
                count++;
                fetchedBeforeRow = fetched;
                if (isGood && !visitor.endRow()) {
                    return;
                }
            }
            if (parser.nextToken() != null) {
                throw new BadRow(
                        BadRow.Kind.FATAL,
                        count + 1,
                        "more data follows the array of rows; if each line is a row, set format = 'newline_delimited'");
            }
        } catch (JsonProcessingException e) {
            throw malformed(e);
        }
    }

    private boolean startsArray(@Nullable JsonToken first) {
        boolean isGiven = settings.layout() == JsonSettings.Layout.ARRAY;
        if (isGiven && first != null && first != JsonToken.START_ARRAY) {
            throw new BadRow(BadRow.Kind.FATAL, 1, "the file is not an array; leave out format = 'array'");
        }
        return first == JsonToken.START_ARRAY && (isGiven || settings.layout() == JsonSettings.Layout.AUTO);
    }

    private boolean readOrSkip(JsonParser parser, int depth, Visitor visitor) throws IOException {
        try {
            readRow(parser, visitor);
            return true;
        } catch (BadRow bad) {
            if (!settings.skipsBadRows() || !bad.canBeSkipped() || fetched - fetchedBeforeRow > maxRowBytes) {
                throw bad;
            }
            while (parser.getParsingContext().getNestingDepth() > depth) {
                parser.nextToken();
            }
            listener.skipped(bad, "");
            return false;
        }
    }

    private void readLines(ByteLines lines, Visitor visitor) throws IOException {
        for (boolean goesOn = true; goesOn && lines.next(); count++) {
            fetched += lines.length() + 1;
            try {
                goesOn = readLine(lines, visitor);
            } catch (BadRow bad) {
                if (!bad.canBeSkipped()) {
                    throw bad;
                }
                listener.skipped(bad, Cells.text(lines.bytes(), 0, lines.kept()));
            }
        }
    }

    private boolean readLine(ByteLines line, Visitor visitor) throws IOException {
        if (line.length() > maxRowBytes) {
            throw BadRow.tooLong(count + 1, maxRowBytes);
        }
        try (JsonParser parser = FACTORY.createParser(line.bytes(), 0, line.kept())) {
            boolean isChecked = !visitor.canUndo();
            if (isChecked) {
                checkSyntax(line);
            }
            parser.nextToken();
            while (parser.hasCurrentToken()) {
                readRow(parser, visitor);
                if (parser.nextToken() != null && !isChecked) {
                    checkSyntax(line);
                    isChecked = true;
                }
                if (!visitor.endRow()) {
                    return false;
                }
            }
            return true;
        } catch (JsonProcessingException e) {
            throw malformed(e);
        } catch (CharConversionException e) {
            throw new BadRow(BadRow.Kind.INVALID_ENCODING, count + 1, "it is not UTF-8");
        }
    }

    private static void checkSyntax(ByteLines line) throws IOException {
        try (JsonParser parser = FACTORY.createParser(line.bytes(), 0, line.kept())) {
            while (parser.nextToken() != null) {
                parser.skipChildren();
            }
        }
    }

    BadRow noObject() {
        return new BadRow(BadRow.Kind.CAST, count + 1, "it is not an object; records = false reads any value");
    }

    private BadRow malformed(JsonProcessingException e) {
        return new BadRow(
                BadRow.Kind.MALFORMED_JSON,
                count + 1,
                e instanceof StreamConstraintsException limit
                        ? beyondLimit(limit)
                        : "it cannot be read as JSON: " + JsonSyntax.describe(e));
    }

    private static String beyondLimit(StreamConstraintsException e) {
        return e.getOriginalMessage().contains("nesting depth")
                ? "it is nested more than " + ColumnNames.MAX_DEPTH + " deep, which is the limit; reduce the nesting"
                : "it exceeds a limit: " + JsonSyntax.describe(e);
    }

    private void readRow(JsonParser parser, Visitor visitor) throws IOException {
        serial++;
        if (parser.hasToken(JsonToken.START_OBJECT) && !isOneValue) {
            for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
                parser.nextToken();
                visitor.field(name, parser);
            }
        } else if (!parser.hasToken(JsonToken.VALUE_NULL)) {
            if (needsObjects) {
                throw noObject();
            }
            visitor.field(VALUE, parser);
        }
    }

    /** Ends a row that is too long before the parser has it in memory. */
    private final class Limited extends FilterInputStream {
        Limited(InputStream in) {
            super(in);
        }

        @Override
        public int read(byte[] into, int offset, int length) throws IOException {
            if (fetched - fetchedBeforeRow > maxRowBytes) {
                throw BadRow.tooLong(count + 1, maxRowBytes);
            }
            int read = in.read(into, offset, length);
            fetched += Math.max(0, read);
            return read;
        }
    }
}
