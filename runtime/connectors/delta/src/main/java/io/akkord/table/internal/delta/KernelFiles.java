package io.akkord.table.internal.delta;

import io.akkord.table.internal.lake.SeekableFile;
import io.delta.kernel.defaults.engine.fileio.FileIO;
import io.delta.kernel.defaults.engine.fileio.InputFile;
import io.delta.kernel.defaults.engine.fileio.OutputFile;
import io.delta.kernel.defaults.engine.fileio.SeekableInputStream;
import io.delta.kernel.internal.util.Utils;
import io.delta.kernel.utils.CloseableIterator;
import io.delta.kernel.utils.FileStatus;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.Optional;

/** Lets the kernel read through Akkord's storage, with its credentials and its list of allowed files. */
record KernelFiles(DeltaLog log) implements FileIO {
    static UnsupportedOperationException readOnly() {
        return new UnsupportedOperationException("The kernel only reads; Akkord writes the log itself");
    }

    @Override
    public CloseableIterator<FileStatus> listFrom(String path) throws IOException {
        return Utils.toCloseableIterator(log.listing()
                        .recent()
                        .tailMap(path.substring(path.lastIndexOf('/') + 1))
                        .entrySet()
                        .iterator())
                .map(file -> FileStatus.of(
                        DeltaLog.FOLDER + file.getKey(), file.getValue().size(), 0));
    }

    @Override
    public FileStatus getFileStatus(String path) throws IOException {
        return FileStatus.of(path, log.find(path).size(), 0);
    }

    @Override
    public String resolvePath(String path) {
        return path;
    }

    @Override
    public InputFile newInputFile(String path, long size) {
        return new Source(log, path);
    }

    @Override
    public Optional<String> getConf(String key) {
        return Optional.empty();
    }

    @Override
    public boolean mkdirs(String path) {
        throw readOnly();
    }

    @Override
    public OutputFile newOutputFile(String path) {
        throw readOnly();
    }

    @Override
    public boolean delete(String path) {
        throw readOnly();
    }

    @Override
    public void copyFileAtomically(String from, String to, boolean overwrite) {
        throw readOnly();
    }

    private record Source(DeltaLog log, String path) implements InputFile {
        @Override
        public long length() throws IOException {
            return log.find(path).size();
        }

        @Override
        public SeekableInputStream newStream() throws IOException {
            SeekableFile file = log.open(path);
            return new SeekableInputStream() {
                @Override
                public void readFully(byte[] into, int offset, int length) throws IOException {
                    new DataInputStream(file).readFully(into, offset, length);
                }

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
