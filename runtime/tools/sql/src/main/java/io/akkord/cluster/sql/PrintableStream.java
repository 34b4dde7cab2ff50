package io.akkord.cluster.sql;

import io.akkord.table.internal.value.Printable;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;

/** Passes lines of UTF-8 on as {@link Printable} has them. Closing it leaves the other stream open. */
final class PrintableStream extends OutputStream {

    private final OutputStream out;
    private final ByteArrayOutputStream line = new ByteArrayOutputStream();

    PrintableStream(OutputStream out) {
        this.out = out;
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }

    /** Keeps back what follows the last line feed, as that may end within a character. */
    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        int whole = length;
        while (whole > 0 && bytes[offset + whole - 1] != '\n') {
            whole--;
        }
        if (whole > 0) {
            line.write(bytes, offset, whole);
            pass();
        }
        line.write(bytes, offset + whole, length - whole);
    }

    @Override
    public void close() throws IOException {
        pass();
    }

    private void pass() throws IOException {
        String text = Printable.lines(line.toString(StandardCharsets.UTF_8));
        line.reset();
        out.write(text.getBytes(StandardCharsets.UTF_8));
    }
}
