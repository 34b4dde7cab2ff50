package io.akkord.samples.bench.bag;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.akkord.storage.Storage;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.Random;
import java.util.stream.Stream;

/** Lines of made-up words, which are as unevenly frequent as those of a language: the n-th has a weight of n to the power of -1.1. */
final class ZipfText {
    private static final int WORDS = 50_000;
    private static final int WORDS_A_LINE = 12;
    private static final int SHORTEST = 2;
    private static final int LONGEST = 10;
    private static final double EXPONENT = -1.1;

    private final Random random = new Random(1);
    private final byte[][] words = Stream.generate(this::newWord)
            .distinct()
            .limit(WORDS)
            .map(word -> word.getBytes(UTF_8))
            .toArray(byte[][]::new);
    private final double[] weightUpTo = new double[WORDS];

    private ZipfText() {
        double sum = 0;
        for (int n = 1; n <= WORDS; n++) {
            sum += StrictMath.pow(n, EXPONENT);
            weightUpTo[n - 1] = sum;
        }
    }

    /** Ends with the line that reaches so many bytes. */
    static long write(long bytes, String file) throws IOException {
        Storage.guarded().write(file, stored -> {
            try (OutputStream out = new BufferedOutputStream(stored)) {
                ZipfText text = new ZipfText();
                for (long written = 0; written < bytes; ) {
                    written += text.writeLine(out);
                }
            }
        });
        return bytes;
    }

    private int writeLine(OutputStream out) throws IOException {
        int length = 0;
        for (int i = 1; i <= WORDS_A_LINE; i++) {
            int found = Arrays.binarySearch(weightUpTo, random.nextDouble() * weightUpTo[WORDS - 1]);
            byte[] word = words[found < 0 ? ~found : found];
            out.write(word);
            out.write(i < WORDS_A_LINE ? ' ' : '\n');
            length += word.length + 1;
        }
        return length;
    }

    private String newWord() {
        int[] letters =
                random.ints(random.nextInt(SHORTEST, LONGEST + 1), 'a', 'z' + 1).toArray();
        return new String(letters, 0, letters.length);
    }
}
