package io.akkord.image.internal.format;

import javax.imageio.stream.ImageInputStreamImpl;

/** Bytes in memory as the JDK's readers want them, not copied. */
public final class ByteInput extends ImageInputStreamImpl {

    private final byte[] bytes;

    public ByteInput(byte[] bytes) {
        this.bytes = bytes;
    }

    @Override
    public int read() {
        bitOffset = 0;
        return streamPos < bytes.length ? bytes[(int) streamPos++] & 0xff : -1;
    }

    @Override
    public int read(byte[] to, int from, int most) {
        bitOffset = 0;
        if (streamPos >= bytes.length) {
            return most == 0 ? 0 : -1;
        }
        int count = (int) Math.min(most, bytes.length - streamPos);
        System.arraycopy(bytes, (int) streamPos, to, from, count);
        streamPos += count;
        return count;
    }

    @Override
    public long length() {
        return bytes.length;
    }
}
