package io.akkord.execution.checkpoint;

import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.NoSuchFileException;
import java.util.List;

/**
 * Results in a directory that may be unmounted or fail while a node runs. As with a bucket, an {@link IOException} means that a
 * file is missing or damaged, and every other failure is a {@link StoreAwayException}.
 */
record MountedResults(StoreLocation place, ResultFiles disk) implements ResultFiles {

    private interface Access<T> {
        T run() throws IOException;
    }

    /** The second check discards an answer that may have come from the empty mount point. */
    private <T> T mounted(Access<T> access) throws IOException {
        StoreMarker.requireMounted(place);
        try {
            return access.run();
        } catch (NoSuchFileException | EOFException | DiskResults.IrregularFileException proven) {
            throw proven;
        } catch (IOException | UncheckedIOException e) {
            throw new StoreAwayException(place, e.toString(), e);
        } finally {
            StoreMarker.requireMounted(place);
        }
    }

    @Override
    public boolean write(String file, Draft draft, boolean replace) throws IOException {
        return mounted(() -> disk.write(file, draft, replace));
    }

    @Override
    public <T> T read(String file, ResultReader<T> reader) throws IOException {
        return mounted(() -> disk.read(file, reader));
    }

    @Override
    public byte[] head(String file, int length) throws IOException {
        return mounted(() -> disk.head(file, length));
    }

    @Override
    public byte[] range(String file, long offset, int length) throws IOException {
        return mounted(() -> disk.range(file, offset, length));
    }

    @Override
    public long size(String file) throws IOException {
        return mounted(() -> disk.size(file));
    }

    @Override
    public ResultLocation locate(String file) throws IOException {
        return mounted(() -> disk.locate(file));
    }

    @Override
    public List<String> folders() throws IOException {
        return mounted(() -> disk.folders());
    }

    @Override
    public boolean deleteIfEmpty(String folder) throws IOException {
        return mounted(() -> disk.deleteIfEmpty(folder));
    }

    @Override
    public boolean rename(String folder, String other) throws IOException {
        return mounted(() -> disk.rename(folder, other));
    }

    @Override
    public boolean link(String file, String second) {
        StoreMarker.requireMounted(place);
        return disk.link(file, second);
    }

    /** Every new graph lists its folder, and one that stores nothing can run without the store. */
    @Override
    public List<String> names(String folder) throws IOException {
        return disk.names(folder);
    }

    @Override
    public void delete(String file) throws IOException {
        StoreMarker.requireMounted(place);
        disk.delete(file);
    }
}
