package io.akkord.table.internal.iceberg;

import io.akkord.storage.Storage;
import io.akkord.storage.StoredFile;
import io.akkord.table.internal.lake.SeekableFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import org.apache.iceberg.io.FileIO;
import org.apache.iceberg.io.InputFile;
import org.apache.iceberg.io.OutputFile;
import org.apache.iceberg.io.SeekableInputStream;

/**
 * Lets the library read through Akkord's storage, with its credentials and its list of allowed files. For any thread.
 *
 * @param recordedRoot where the table was written; paths below it are looked for below {@code root}
 */
record IcebergFiles(Storage storage, String recordedRoot, String root) implements FileIO {
    IcebergFiles(Storage storage) {
        this(storage, "", "");
    }

    String url(String recordedPath) {
        String url = SeekableFile.urlOf(recordedPath);
        return url.startsWith(recordedRoot + "/") ? root + url.substring(recordedRoot.length()) : url;
    }

    @Override
    public InputFile newInputFile(String path) {
        try {
            return new Source(storage, storage.stat(url(path)), path);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public Map<String, String> properties() {
        return Map.of();
    }

    @Override
    public OutputFile newOutputFile(String path) {
        throw new UnsupportedOperationException("Akkord does not write Iceberg tables");
    }

    @Override
    public void deleteFile(String path) {
        throw new UnsupportedOperationException("Akkord does not delete files of Iceberg tables");
    }

    private record Source(Storage storage, StoredFile stored, String location) implements InputFile {
        @Override
        public long getLength() {
            return stored.size();
        }

        @Override
        public boolean exists() {
            return true;
        }

        @Override
        public SeekableInputStream newStream() {
            SeekableFile file = new SeekableFile(storage, stored, new byte[0]);
            return new SeekableInputStream() {
                @Override
                public long getPos() {
                    return file.position();
                }

                @Override
                public void seek(long offset) {
                    file.seek(offset);
                }

                @Override
                public int read() throws IOException {
                    return file.read();
                }

                @Override
                public int read(byte[] into, int offset, int length) throws IOException {
                    return file.read(into, offset, length);
                }
            };
        }
    }
}
