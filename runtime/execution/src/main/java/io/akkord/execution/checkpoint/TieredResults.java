package io.akkord.execution.checkpoint;

import io.akkord.execution.rows.FileRows;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Results in the journal's database, in front of a directory or bucket that has the larger and the older ones.
 *
 * <p>The row decides what a file is. A result outside gets a row that refers to it before anybody relies on it, so that only one of two
 * attempts comes first, even if their results go to different places.
 *
 * @param fence a file that forbids writes while it exists, or an empty string
 */
record TieredResults(StoreLocation place, ResultFiles outside, String fence) implements ResultFiles {

    private interface Outside<T> {
        T read() throws IOException;
    }

    private interface Inside<T> {
        T read(FileRows.Row row) throws IOException;
    }

    @Override
    public Optional<StoreRows> database() {
        return StoreRows.of(place);
    }

    @Override
    public boolean write(String file, Draft draft, boolean replace) throws IOException {
        StoreRows rows = database().orElse(null);
        long size = draft.result().size();
        if (rows != null && size <= FileRows.MOST_BYTES) {
            return writeRow(rows, file, draft, replace);
        }
        if (rows != null) {
            rows.requireOutside(StoreRows.tooLarge("a result", size));
        }
        boolean isWritten = outside.write(file, draft, replace);
        // A coordinator may have chosen the database during the write.
        return database().map(now -> now.refer(file, replace, fence)).orElse(true) && isWritten;
    }

    private boolean writeRow(StoreRows rows, String file, Draft draft, boolean replace) throws IOException {
        // A file in a directory that the coordinators do not share may have outlived its graph.
        if (!replace && isOutside(file) && rows.mismatch().isEmpty()) {
            draft.beforeVisible().run();
            rows.refer(file, false, fence);
            return false;
        }
        ByteArrayOutputStream content = new ByteArrayOutputStream(
                CheckpointHeader.LENGTH + (int) draft.result().size());
        draft.writeTo(content);
        draft.beforeVisible().run();
        return rows.write(file, content.toByteArray(), replace, fence);
    }

    /** A node whose results fit into the database needs no mounted directory. */
    private boolean isOutside(String file) throws IOException {
        return (outside instanceof MountedResults mounted ? mounted.disk() : outside).has(file);
    }

    @Override
    public boolean has(String file) throws IOException {
        Optional<StoreRows> rows = database();
        return rows.isEmpty() ? outside.has(file) : rows.get().find(file).isPresent() || isOutside(file);
    }

    private <T> T find(String file, long offset, int length, Inside<T> inside, Outside<T> otherwise)
            throws IOException {
        Optional<StoreRows> rows = database();
        FileRows.Row row = rows.flatMap(all -> all.read(file, offset, length)).orElse(null);
        if (row != null && !row.isReference()) {
            return inside.read(row);
        }
        try {
            return otherwise.read();
        } catch (NoSuchFileException missing) {
            Optional<String> mismatch = row == null ? Optional.empty() : rows.flatMap(StoreRows::mismatch);
            if (mismatch.isPresent()) {
                throw new StoreAwayException(file + " is outside the database, and " + mismatch.get(), missing);
            }
            throw missing;
        }
    }

    @Override
    public <T> T read(String file, ResultReader<T> reader) throws IOException {
        return find(
                file,
                0,
                Integer.MAX_VALUE,
                row -> reader.read(new ByteArrayInputStream(row.bytes()), row.size()),
                () -> outside.read(file, reader));
    }

    @Override
    public byte[] head(String file, int length) throws IOException {
        return range(file, 0, length);
    }

    @Override
    public byte[] range(String file, long offset, int length) throws IOException {
        return find(file, offset, length, FileRows.Row::bytes, () -> outside.range(file, offset, length));
    }

    @Override
    public long size(String file) throws IOException {
        return find(file, 0, 0, row -> (long) row.size(), () -> outside.size(file));
    }

    @Override
    public ResultLocation locate(String file) throws IOException {
        return find(
                file,
                0,
                0,
                row -> new ResultLocation.InDatabase(database().orElseThrow(), file, row),
                () -> outside.locate(file));
    }

    /** A result that fits into a row is copied instead. */
    @Override
    public boolean link(String file, String second) {
        Optional<StoreRows> rows = database();
        try {
            if (rows.isPresent() && size(file) - CheckpointHeader.LENGTH <= FileRows.MOST_BYTES) {
                return false;
            }
        } catch (IOException missing) {
            return false;
        }
        return outside.link(file, second)
                && rows.map(all -> all.refer(second, true, fence)).orElse(true);
    }

    @Override
    public List<String> folders() throws IOException {
        return both(StoreRows::folders, outside.folders());
    }

    @Override
    public List<String> names(String folder) throws IOException {
        return both(rows -> rows.names(folder), outside.names(folder));
    }

    private List<String> both(Function<StoreRows, List<String>> inside, List<String> others) {
        return Stream.concat(database().map(inside).orElse(List.of()).stream(), others.stream())
                .distinct()
                .sorted()
                .toList();
    }

    @Override
    public void delete(String file) throws IOException {
        Optional<StoreRows> rows = database();
        if (rows.isEmpty() || isOutside(file)) {
            outside.delete(file);
        }
        rows.ifPresent(all -> all.delete(file));
    }

    @Override
    public boolean deleteIfEmpty(String folder) throws IOException {
        return outside.deleteIfEmpty(folder);
    }

    @Override
    public boolean rename(String folder, String other) throws IOException {
        if (!names(other).isEmpty() || (!outside.names(folder).isEmpty() && !outside.rename(folder, other))) {
            return false;
        }
        database().ifPresent(rows -> rows.rename(folder, other));
        return true;
    }
}
