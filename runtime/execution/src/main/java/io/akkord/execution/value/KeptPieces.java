package io.akkord.execution.value;

import io.akkord.api.Blob;
import io.akkord.execution.value.bytes.ByteSink;
import io.akkord.execution.value.type.ClassFinder;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Enumeration;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;

/** Keeps the bytes of a value that may be more than an array can hold. */
final class KeptPieces implements ByteSink {
    private final Queue<byte[]> pieces = new ArrayDeque<>();
    private final Map<Long, Blob> blobs = new HashMap<>();
    private long size;

    @Override
    public void take(byte[] bytes, int from, int length) {
        pieces.add(Arrays.copyOfRange(bytes, from, from + length));
        size += length;
    }

    @Override
    public void take(Blob blob) {
        blobs.put(size, blob);
    }

    /** Returns the same pieces for one more reader. */
    KeptPieces duplicate() {
        KeptPieces other = new KeptPieces();
        other.pieces.addAll(pieces);
        other.blobs.putAll(blobs);
        other.size = size;
        return other;
    }

    /** Reads all of them, once; large blobs come back as the same objects. */
    @SuppressWarnings("JdkObsolete") // SequenceInputStream takes an Enumeration.
    ValueReader reader(ClassFinder classes) {
        // Pieces are dropped as they are read, so that a copy needs the memory of the value only once more.
        Enumeration<InputStream> dropping = new Enumeration<>() {
            @Override
            public boolean hasMoreElements() {
                return !pieces.isEmpty();
            }

            @Override
            public InputStream nextElement() {
                return new ByteArrayInputStream(pieces.remove());
            }
        };
        return new ValueReader(new SequenceInputStream(dropping), size, blobs, classes);
    }
}
