package io.akkord.persistence.leveldb.engine;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import org.iq80.leveldb.DB;
import org.iq80.leveldb.DBIterator;
import org.iq80.leveldb.ReadOptions;
import org.iq80.leveldb.WriteBatch;

/** Seeded puts and deletions, and a sorted map as the oracle. Text stands for bytes, one character for each. */
record Workload(Random random, int keys, int longestValue) {

    static byte[] bytes(String text) {
        return text.getBytes(ISO_8859_1);
    }

    static String text(byte[] bytes) {
        return bytes == null ? null : new String(bytes, ISO_8859_1);
    }

    String key() {
        int number = random.nextInt(keys);
        return (char) (number % 5 * 60) + "key" + number / 5;
    }

    /** Half of the values can be compressed. */
    private String value() {
        byte[] noise = new byte[random.nextInt(longestValue)];
        random.nextBytes(noise);
        return random.nextBoolean()
                ? text(noise)
                : text(noise).substring(0, noise.length / 8).repeat(8);
    }

    /** Adds some changes to a batch, and makes them in the oracle. */
    WriteBatch fill(WriteBatch batch, Map<String, String> oracle) {
        for (int i = random.nextInt(4); i >= 0; i--) {
            String key = key();
            if (random.nextInt(4) == 0) {
                batch.delete(bytes(key));
                oracle.remove(key);
            } else {
                oracle.put(key, value());
                batch.put(bytes(key), bytes(oracle.get(key)));
            }
        }
        return batch;
    }

    static NavigableMap<String, String> read(DB db) throws IOException {
        return read(db, new ReadOptions(), "");
    }

    static NavigableMap<String, String> read(DB db, ReadOptions options, String first) throws IOException {
        NavigableMap<String, String> all = new TreeMap<>();
        try (DBIterator iterator = db.iterator(options.verifyChecksums(true))) {
            iterator.seek(bytes(first));
            iterator.forEachRemaining(entry -> {
                String key = text(entry.getKey());
                if (all.ceilingKey(key) != null) {
                    throw new AssertionError("the key " + key + " comes out of order");
                }
                all.put(key, text(entry.getValue()));
            });
        }
        return all;
    }
}
