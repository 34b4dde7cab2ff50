package io.akkord.execution.value;

import io.akkord.api.Blob;
import io.akkord.api.internal.ApiAccess;
import io.akkord.api.internal.scratch.ScratchFile;
import io.akkord.execution.value.bytes.ByteSink;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.zip.CRC32C;

/**
 * Computes the digest of an encoded value and collects the files of its blobs, without reading these files. A CRC is
 * linear: that of two pieces is the first one's times x to the power of the second one's bits, plus the second one's,
 * modulo the polynomial. Used by one thread.
 */
public final class ValueDigest implements ByteSink {
    /** Castagnoli's. Here the highest bit of a polynomial is its constant term. */
    private static final int POLYNOMIAL = 0x82F63B78;

    private static final int X_TO_THE_8 = Integer.MIN_VALUE >>> 8;

    private final List<ScratchFile> files = new ArrayList<>();
    private final CRC32C sinceBlob = new CRC32C();
    private long bytesSinceBlob;
    private int throughBlob;
    private long size;
    private boolean hasBlobs;

    /** Writes to a stream what a source gives its drain, and says what that was. */
    static ValueCodec.Digest into(OutputStream stream, Consumer<ByteSink> source) throws IOException {
        ValueDigest measure = new ValueDigest();
        try {
            source.accept((bytes, from, length) -> {
                measure.take(bytes, from, length);
                try {
                    stream.write(bytes, from, length);
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
        return measure.digest();
    }

    @Override
    public void take(byte[] bytes, int from, int length) {
        sinceBlob.update(bytes, from, length);
        bytesSinceBlob += length;
        size += length;
    }

    @Override
    public void take(Blob blob) {
        throughBlob = shift(digest().crc32c(), blob.size()) ^ blob.hashCode();
        hasBlobs = true;
        sinceBlob.reset();
        bytesSinceBlob = 0;
        size += blob.size();
        ApiAccess.INSTANCE.file(blob).ifPresent(files::add);
    }

    public ValueCodec.Digest digest() {
        return new ValueCodec.Digest(shift(throughBlob, bytesSinceBlob) ^ (int) sinceBlob.getValue(), size);
    }

    /** Whether the value has a large blob, in a file or in memory. */
    boolean hasBlobs() {
        return hasBlobs;
    }

    public List<ScratchFile> files() {
        return List.copyOf(files);
    }

    private static int shift(int crc, long bytes) {
        int shifted = crc;
        int power = X_TO_THE_8;
        for (long rest = bytes; rest > 0 && shifted != 0; rest >>= 1) {
            shifted = (rest & 1) == 0 ? shifted : multiply(shifted, power);
            power = multiply(power, power);
        }
        return shifted;
    }

    private static int multiply(int left, int right) {
        int product = 0;
        int term = right;
        for (int rest = left; rest != 0; rest <<= 1) {
            product ^= rest < 0 ? term : 0;
            term = (term >>> 1) ^ ((term & 1) == 0 ? 0 : POLYNOMIAL);
        }
        return product;
    }
}
