package io.akkord.image.internal.tile;

import io.akkord.storage.Storage;
import io.akkord.storage.internal.ReadAhead;
import io.akkord.storage.internal.store.Guard;
import java.io.IOException;
import java.nio.file.Path;
import javax.imageio.stream.FileImageInputStream;
import javax.imageio.stream.ImageInputStream;
import javax.imageio.stream.ImageInputStreamImpl;

/** A file by URL for the JDK's readers, of which only what they ask for is fetched. */
final class StoredInput extends ImageInputStreamImpl {

    private final ReadAhead file;

    private StoredInput(ReadAhead file) {
        this.file = file;
    }

    /** Of a URL or a path. */
    static ImageInputStream open(String name) throws IOException {
        if (!Storage.isUrl(name)) {
            return new FileImageInputStream(Guard.checked(Path.of(name)).toFile());
        }
        Storage storage = Storage.guarded();
        return new StoredInput(new ReadAhead(storage, storage.stat(name)));
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
        checkClosed();
        bitOffset = 0;
        byte[] bytes = file.read(streamPos, length);
        System.arraycopy(bytes, 0, into, offset, bytes.length);
        streamPos += bytes.length;
        return bytes.length == 0 && length > 0 ? -1 : bytes.length;
    }

    @Override
    public long length() {
        return file.size();
    }
}
