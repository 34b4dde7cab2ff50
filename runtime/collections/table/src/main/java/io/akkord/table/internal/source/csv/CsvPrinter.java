package io.akkord.table.internal.source.csv;

import java.io.IOException;
import java.io.OutputStream;
import java.util.BitSet;

/** Writes scanned rows again, with more quotes. */
final class CsvPrinter {
    private final OutputStream out;
    private final Dialect dialect;
    private final boolean quotesNulls;
    private final byte[] buffer = new byte[16 << 10];
    private int size;

    CsvPrinter(OutputStream out, Dialect dialect, boolean quotesNulls) {
        this.out = out;
        this.dialect = dialect;
        this.quotesNulls = quotesNulls;
    }

    /** Quotes exactly the given names. */
    void printHeader(CsvScanner row, BitSet quoted) throws IOException {
        for (int cell = 0; cell < row.cells(); cell++) {
            print(row, cell, quoted.get(cell));
        }
    }

    /** Keeps the quotes that the row has, and adds them to the values of some columns. */
    void print(CsvScanner row, BitSet quoted) throws IOException {
        for (int cell = 0; cell < row.cells(); cell++) {
            print(row, cell, row.isQuoted(cell) || (row.start(cell) == row.end(cell) ? quotesNulls : quoted.get(cell)));
        }
    }

    void flush() throws IOException {
        out.write(buffer, 0, size);
        size = 0;
    }

    private void print(CsvScanner row, int cell, boolean isQuoted) throws IOException {
        if (isQuoted) {
            put('"');
        }
        byte[] bytes = row.bytes();
        for (int i = row.start(cell), end = row.end(cell); i < end; i++) {
            if (bytes[i] == '"') {
                put('"');
            }
            put(bytes[i]);
        }
        if (isQuoted) {
            put('"');
        }
        put(cell + 1 < row.cells() ? dialect.separator() : '\n');
    }

    private void put(int next) throws IOException {
        if (size == buffer.length) {
            flush();
        }
        buffer[size++] = (byte) next;
    }
}
