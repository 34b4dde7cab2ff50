package io.akkord.simulation.workload;

import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * How a text file is encoded, as far as digits need it: in UTF-16, with a byte-order mark or without one, or in anything that
 * has ASCII in it, of which a byte-order mark is left out.
 *
 * @param mark bytes before the text
 */
record TextEncoding(Charset charset, int mark) {

    private static final int LONGEST_MARK = 3;

    static BufferedReader open(Path file) throws IOException {
        InputStream in = new BufferedInputStream(Files.newInputStream(file));
        in.mark(LONGEST_MARK);
        TextEncoding found = of(in.readNBytes(LONGEST_MARK));
        in.reset();
        in.skipNBytes(found.mark);
        return new BufferedReader(new InputStreamReader(in, found.charset));
    }

    private static TextEncoding of(byte[] first) {
        int a = first.length > 0 ? first[0] & 0xFF : -1;
        int b = first.length > 1 ? first[1] & 0xFF : -1;
        if (a == 0xFF && b == 0xFE) {
            return new TextEncoding(StandardCharsets.UTF_16LE, 2);
        }
        if (a == 0xFE && b == 0xFF) {
            return new TextEncoding(StandardCharsets.UTF_16BE, 2);
        }
        if (a == 0xEF && b == 0xBB) {
            return new TextEncoding(StandardCharsets.ISO_8859_1, first.length);
        }
        if (a == 0 || b == 0) {
            return new TextEncoding(a == 0 ? StandardCharsets.UTF_16BE : StandardCharsets.UTF_16LE, 0);
        }
        return new TextEncoding(StandardCharsets.ISO_8859_1, 0);
    }
}
