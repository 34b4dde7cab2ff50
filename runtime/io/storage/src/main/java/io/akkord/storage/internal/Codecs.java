package io.akkord.storage.internal;

import io.akkord.storage.Compression;
import io.akkord.storage.internal.zstd.NativeZstd;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import org.apache.commons.compress.compressors.bzip2.BZip2CompressorInputStream;
import org.apache.commons.compress.compressors.bzip2.BZip2CompressorOutputStream;
import org.apache.commons.compress.compressors.gzip.GzipCompressorInputStream;
import org.tukaani.xz.LZMA2Options;
import org.tukaani.xz.XZInputStream;
import org.tukaani.xz.XZOutputStream;

/** The only class that needs the libraries of compression. */
public final class Codecs {
    /** Four times what the highest preset needs; a header can ask for gigabytes. */
    private static final int XZ_MEMORY_KIB = 260 << 10;

    private Codecs() {}

    static InputStream decoder(Compression kind, InputStream in) throws IOException {
        return switch (kind) {
            case NONE -> in;
            // That of the JDK ends without a word at a later member that is cut in its header or slow to arrive.
            case GZIP ->
                GzipCompressorInputStream.builder()
                        .setInputStream(in)
                        .setDecompressConcatenated(true)
                        .get();
            case ZSTD -> NativeZstd.decoder(in);
            case BZIP2 -> new BZip2CompressorInputStream(in, true);
            case XZ -> new XZInputStream(in, XZ_MEMORY_KIB);
            case ZIP -> new ZippedFile(in);
        };
    }

    public static OutputStream encoder(Compression kind, OutputStream out) throws IOException {
        return switch (kind) {
            case ZSTD -> NativeZstd.encoder(out);
            case BZIP2 -> new BZip2CompressorOutputStream(out);
            case XZ -> new XZOutputStream(out, new LZMA2Options(3));
            default -> throw new IllegalArgumentException(kind + " can only be read; write GZIP, ZSTD, BZIP2 or XZ");
        };
    }
}
