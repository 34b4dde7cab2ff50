package io.akkord.table.internal.source.json;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.akkord.api.internal.UnicodeText;
import io.akkord.table.internal.source.cell.CellFormat;
import io.akkord.table.internal.source.cell.CellReader;
import io.akkord.table.internal.source.cell.CellType;
import io.akkord.table.internal.source.cell.Typing;
import io.akkord.table.internal.source.file.ColumnNames;
import io.akkord.table.internal.source.staging.ColumnBuffer;
import io.akkord.table.internal.source.text.BadRow;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Reads the values of one shape. Nested ones are checked while they are copied, so that DuckDB neither rounds nor drops a part. */
final class ValueReader {
    /** JSON has no such numbers, so Spark, Protocol Buffers and Akkord write them as these strings. */
    static final Set<String> NOT_FINITE = Set.of("NaN", "Infinity", "-Infinity");

    /** The dates and times that the engine converts inside nested values. */
    private static final Pattern ISO_TIME =
            Pattern.compile("(\\d{4}-\\d\\d-\\d\\d[T ]?)?(\\d\\d:\\d\\d:\\d\\d(\\.\\d+)?(Z|[-+]\\d\\d(:?\\d\\d)?)?)?");

    private final boolean refusesNumbers;
    private final boolean isTime;
    private final Shape shape;
    private final String column;
    private final JsonRows rows;
    private final CellReader scalars;
    private final List<ValueReader> parts;
    private final Map<String, ValueReader> fields = new HashMap<>();
    private final ColumnBuffer scratch = new ColumnBuffer();
    private byte[] text = new byte[64];
    private long objects;
    private long lastOwner = -1;

    ValueReader(Shape shape, String column, JsonRows rows, boolean isNeeded) {
        this.refusesNumbers = isNeeded && shape.format().equals(CellFormat.UNSAMPLED);
        this.isTime = Typing.DATES.contains(shape.format().type());
        this.shape = shape;
        this.column = column;
        this.rows = rows;
        this.scalars = shape.format().reader();
        this.parts = shape.parts().stream()
                .map(part -> new ValueReader(part, column, rows, isNeeded))
                .toList();
        parts.forEach(part -> fields.put(part.shape.name(), part));
    }

    void read(JsonParser parser, ColumnBuffer out) throws IOException {
        requireFirstIn(rows.serial());
        if (parser.hasToken(JsonToken.VALUE_NULL)) {
            return;
        }
        if (shape.kind() == Shape.Kind.SCALAR && parser.currentToken().isScalarValue()) {
            readScalar(parser, out);
            return;
        }
        ByteArrayOutputStream json = new ByteArrayOutputStream();
        try (JsonGenerator copy = JsonRows.FACTORY.createGenerator(json)) {
            copy(parser, copy);
        }
        out.addBytes(json.toByteArray());
    }

    private void readScalar(JsonParser parser, ColumnBuffer out) throws IOException {
        int length = encode(parser);
        boolean isOtherKind = parser.hasToken(JsonToken.VALUE_STRING)
                && shape.format().type().isNumber()
                && !shape.format().isGiven()
                && !NOT_FINITE.contains(parser.getText());
        if (isOtherKind || !scalars.read(text, 0, length, out)) {
            BadRow bad = BadRow.ofValue(rows.count() + 1, column, shape.format(), parser.getText(), "");
            throw isOtherKind ? bad.withProblem("the string " + bad.getMessage()) : bad;
        }
        if (refusesNumbers && parser.currentToken().isNumeric()) {
            throw new BadRow(
                    BadRow.Kind.FATAL,
                    rows.count() + 1,
                    column,
                    CellFormat.unsampledRefusal(
                            column, parser.getText(), column.equals(shape.name()) ? "DOUBLE" : "JSON"));
        }
    }

    /** Puts the text of a scalar into {@link #text} as UTF-8, and says how long it is. */
    private int encode(JsonParser parser) throws IOException {
        char[] characters = parser.getTextCharacters();
        int offset = parser.getTextOffset();
        int length = parser.getTextLength();
        text = length <= text.length ? text : new byte[2 * length];
        int bits = 0;
        for (int i = 0; i < length; i++) {
            bits |= characters[offset + i];
            text[i] = (byte) characters[offset + i];
        }
        if (bits < 0x80) {
            return length;
        }
        String value = parser.getText();
        if (bits >= Character.MIN_SURROGATE && !UnicodeText.isWellFormed(value)) {
            throw badRow(ColumnNames.quoted(UnicodeText.escapeLoneSurrogates(value))
                    + " has half of a surrogate pair, which is not a valid character; remove it");
        }
        text = value.getBytes(StandardCharsets.UTF_8);
        return text.length;
    }

    /** @param owner the number of the row or object whose field this reads */
    private void requireFirstIn(long owner) {
        if (lastOwner == owner) {
            throw badRow("the field " + ColumnNames.quoted(shape.name()) + " occurs twice; remove one");
        }
        lastOwner = owner;
    }

    private BadRow badRow(String problem) {
        return new BadRow(BadRow.Kind.MALFORMED_JSON, rows.count() + 1, column, problem);
    }

    private void copy(JsonParser parser, JsonGenerator out) throws IOException {
        JsonToken token = parser.currentToken();
        boolean takesAnything = parts.isEmpty() && shape.format().type().kind() == CellType.Kind.TEXT;
        if (token != JsonToken.VALUE_NULL && token.isScalarValue() && shape.kind() == Shape.Kind.SCALAR) {
            scratch.clear();
            readScalar(parser, scratch);
            if (isTime && !ISO_TIME.matcher(parser.getText()).matches()) {
                throw new BadRow(
                        BadRow.Kind.CAST,
                        rows.count() + 1,
                        column,
                        ColumnNames.quoted(parser.getText())
                                + " is not ISO 8601, as a nested date or time must be; read it as VARCHAR");
            }
            // As a string, so that it does not pass through a double.
            out.writeString(parser.getText());
        } else if (token == JsonToken.VALUE_NULL || takesAnything) {
            copyAnything(parser, out);
        } else if (token == JsonToken.START_ARRAY && shape.kind() == Shape.Kind.ARRAY) {
            out.writeStartArray();
            while (parser.nextToken() != JsonToken.END_ARRAY) {
                parts.getFirst().copy(parser, out);
            }
            out.writeEndArray();
        } else if (token == JsonToken.START_OBJECT && shape.kind() == Shape.Kind.OBJECT) {
            copyFields(parser, out);
        } else {
            throw unforeseen(
                    BadRow.Kind.CAST,
                    rows,
                    column,
                    ColumnNames.quoted(parser.getText()) + " is not the start of a valid "
                            + ColumnNames.quoted(shape.type()));
        }
    }

    private void copyFields(JsonParser parser, JsonGenerator out) throws IOException {
        out.writeStartObject();
        objects++;
        for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
            ValueReader field = fields.get(name);
            if (field == null) {
                if (!shape.format().isGiven()) {
                    rows.skipUnknown(name, column, "no sampled row has its field " + ColumnNames.quoted(name));
                }
                parser.nextToken();
                parser.skipChildren();
                continue;
            }
            field.requireFirstIn(objects);
            out.writeFieldName(name);
            parser.nextToken();
            field.copy(parser, out);
        }
        out.writeEndObject();
    }

    /** Numbers keep their digits. */
    private void copyAnything(JsonParser parser, JsonGenerator out) throws IOException {
        int depth = 0;
        do {
            JsonToken token = parser.currentToken();
            depth += (token.isStructStart() ? 1 : 0) - (token.isStructEnd() ? 1 : 0);
            if (token.isNumeric()) {
                out.writeNumber(parser.getText());
            } else if (token == JsonToken.VALUE_STRING) {
                int length = encode(parser);
                out.writeUTF8String(text, 0, length);
            } else {
                out.copyCurrentEvent(parser);
            }
        } while (depth > 0 && parser.nextToken() != null);
    }

    static BadRow unforeseen(BadRow.Kind kind, JsonRows rows, String column, String problem) {
        String name = ColumnNames.quoted(column);
        return new BadRow(
                kind,
                rows.count() + 1,
                UnicodeText.escapeLoneSurrogates(column),
                problem + "; infer the types from all rows with sample_size = -1, or set types = {" + name
                        + ": 'JSON'}");
    }
}
