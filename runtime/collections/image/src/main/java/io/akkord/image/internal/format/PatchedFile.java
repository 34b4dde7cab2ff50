package io.akkord.image.internal.format;

import java.io.IOException;
import java.util.Map;
import javax.imageio.stream.ImageInputStream;
import javax.imageio.stream.ImageInputStreamImpl;

/** A view of a file in which a few bytes are replaced, and more may follow its end. */
final class PatchedFile extends ImageInputStreamImpl {

    private final ImageInputStream file;
    private final Map<Long, byte[]> others;

    /** @param others by the place of the first; they do not overlap */
    PatchedFile(ImageInputStream file, Map<Long, byte[]> others) {
        this.file = file;
        this.others = Map.copyOf(others);
    }

    @Override
    public int read() throws IOException {
        if (others.isEmpty()) {
            bitOffset = 0;
            file.seek(streamPos);
            int read = file.read();
            streamPos += read < 0 ? 0 : 1;
            return read;
        }
        byte[] one = new byte[1];
        return read(one, 0, 1) < 1 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] to, int from, int most) throws IOException {
        bitOffset = 0;
        file.seek(streamPos);
        int count = Math.max(0, file.read(to, from, most));
        if (count == 0) {
            count = (int) Math.max(0, Math.min(most, length() - streamPos));
        }
        for (Map.Entry<Long, byte[]> other : others.entrySet()) {
            long begin = Math.max(streamPos, other.getKey());
            long end = Math.min(streamPos + count, other.getKey() + other.getValue().length);
            if (begin < end) {
                int first = (int) (begin - other.getKey());
                System.arraycopy(other.getValue(), first, to, from + (int) (begin - streamPos), (int) (end - begin));
            }
        }
        streamPos += count;
        return count == 0 && most > 0 ? -1 : count;
    }

    @Override
    public long length() {
        try {
            long length = file.length();
            return length + others.getOrDefault(length, new byte[0]).length;
        } catch (IOException e) {
            return -1;
        }
    }
}
