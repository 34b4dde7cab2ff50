package io.akkord.table.internal.write;

import io.akkord.table.schema.Column;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Takes the JSON Lines of the engine, and puts quotes around its {@code NaN}, {@code Infinity} and {@code -Infinity},
 * which are not JSON. It can also join the lines to one array. Closing it ends the text, and leaves the target open.
 */
final class ValidJson extends OutputStream {
    private final OutputStream out;
    private final boolean isArray;
    private final byte[] buffer = new byte[16 << 10];
    private int size;
    private int previous = -1;
    private boolean isInString;
    private boolean isEscaped;
    private boolean isInWord;

    ValidJson(OutputStream out, boolean isArray) {
        this.out = out;
        this.isArray = isArray;
    }

    static boolean mayBeNeeded(List<Column> columns) {
        return columns.stream().anyMatch(column -> column.type().matches("(?s).*(DOUBLE|FLOAT|JSON|VARIANT).*"));
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        String text = new String(bytes, offset, length, StandardCharsets.ISO_8859_1);
        if (isArray || text.contains("NaN") || text.contains("Infinity")) {
            writeEach(bytes, offset, length);
            return;
        }
        // Whole lines without these words need no look at each byte.
        int first = text.indexOf('\n') + 1;
        int last = text.lastIndexOf('\n') + 1;
        writeEach(bytes, offset, first);
        drain();
        out.write(bytes, offset + first, last - first);
        writeEach(bytes, offset + last, length - last);
    }

    @Override
    public void write(int next) throws IOException {
        if (isInString) {
            isInString = isEscaped || next != '"';
            isEscaped = !isEscaped && next == '\\';
            put(next);
        } else {
            writeOutsideOfString(next & 0xff);
        }
    }

    private void writeEach(byte[] bytes, int offset, int length) throws IOException {
        for (int i = offset; i < offset + length; i++) {
            write(bytes[i]);
        }
    }

    /** A minus sign and a line end are held back until the next byte shows what must come before them. */
    private void writeOutsideOfString(int next) throws IOException {
        if (isInWord ? !Character.isLetter(next) : (next == 'N' || next == 'I')) {
            isInWord = !isInWord;

            put('"');
        }
        if (previous == '-') {
            put('-');
        } else if (isArray && (previous == '\n' || previous < 0)) {
            put(previous < 0 ? '[' : ',');
            put('\n');
        }
        if (next != '-' && !(isArray && next == '\n')) {
            put(next);
        }
        isInString = next == '"';
        previous = next;
    }

    private void put(int next) throws IOException {
        if (size == buffer.length) {
            drain();
        }
        buffer[size++] = (byte) next;
    }

    @Override
    public void close() throws IOException {
        drain();
        if (isArray) {
            out.write((previous < 0 ? "[]\n" : "\n]\n").getBytes(StandardCharsets.UTF_8));
        }
    }

    private void drain() throws IOException {
        out.write(buffer, 0, size);
        size = 0;
    }
}
