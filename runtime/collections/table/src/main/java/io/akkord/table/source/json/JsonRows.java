package io.akkord.table.source.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import io.akkord.formats.json.JsonSyntax;
import io.akkord.table.source.file.ColumnNames;
import io.akkord.table.source.text.BadRow;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;

/** The rows of JSON text: the elements of its one array, or else the values that follow each other. */
final class JsonRows {
    /** The column of rows that are no objects. */
    static final String VALUE = "json";

    static final JsonFactory FACTORY = JsonSyntax.newFactory(ColumnNames.MAX_DEPTH, Integer.MAX_VALUE);

    /** Is shown the fields of each row. */
    interface Visitor {
        /** The parser is at the first token of the value, and is to be left at its last. */
        void field(String name, JsonParser value) throws IOException;

        /** Whether to go on. */
        boolean endRow() throws IOException;
    }

    private final int maxRowBytes;
    private long count;
    private long fetched;
    private long fetchedBeforeRow;

    JsonRows(int maxRowBytes) {
        this.maxRowBytes = maxRowBytes;
    }

    /** How many rows have ended. */
    long count() {
        return count;
    }

    /** About how many bytes they have. */
    long bytes() {
        return fetched;
    }

    void read(InputStream text, Visitor visitor) throws IOException {
        try (text;
                JsonParser parser = FACTORY.createParser(new Limited(text))) {
            boolean isArray = parser.nextToken() == JsonToken.START_ARRAY;
            for (JsonToken next = isArray ? parser.nextToken() : parser.currentToken();
                    next != null && next != JsonToken.END_ARRAY;
                    next = parser.nextToken()) {
                readRow(parser, visitor);
                if (!visitor.endRow()) {
                    return;
                }
            }
            if (parser.nextToken() != null) {
                throw new BadRow(
                        count + 1, "more follows after the array of rows; write one array, or one object a line");
            }
        } catch (StreamConstraintsException e) {
            throw new BadRow(count + 1, beyondLimit(e));
        } catch (JsonProcessingException e) {
            throw new BadRow(count + 1, "it cannot be read as JSON: " + JsonSyntax.describe(e));
        }
    }

    private static String beyondLimit(StreamConstraintsException e) {
        return e.getOriginalMessage().contains("nesting depth")
                ? "it is nested more than " + ColumnNames.MAX_DEPTH + " deep, which is the limit; write it flatter"
                : "it is beyond a limit: " + JsonSyntax.describe(e);
    }

    private void readRow(JsonParser parser, Visitor visitor) throws IOException {
        if (parser.hasToken(JsonToken.START_OBJECT)) {
            for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
                parser.nextToken();
                visitor.field(name, parser);
            }
        } else if (!parser.hasToken(JsonToken.VALUE_NULL)) {
            visitor.field(VALUE, parser);
        }
        count++;
        fetchedBeforeRow = fetched;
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
