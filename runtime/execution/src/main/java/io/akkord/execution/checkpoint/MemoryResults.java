package io.akkord.execution.checkpoint;

import io.akkord.api.internal.Surroundings;
import io.akkord.execution.value.encoded.ChunkedBytes;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;

/**
 * Results in memory, whose accesses a test can disturb. As with an unmounted directory, listing or deleting what does not exist
 * cannot fail, so a graph that stores nothing does not need the store.
 */
final class MemoryResults implements ResultFiles {
    private static final String RESOURCE = "the checkpoint store";

    private final NavigableMap<String, ChunkedBytes> files = new ConcurrentSkipListMap<>();

    /** Leaves out the number of a retired incarnation, which may be random. */
    private static Supplier<String> action(String verb, String file) {
        return () -> verb + " " + file.replaceFirst("^(\\.retired/.+)~\\w+$", "$1");
    }

    private ChunkedBytes find(String verb, String file) throws IOException {
        return Surroundings.read(RESOURCE, action(verb, file), () -> Optional.ofNullable(files.get(file)))
                .orElseThrow(() -> new NoSuchFileException(file));
    }

    @Override
    public boolean write(String file, Draft draft, boolean replace) throws IOException {
        ChunkedBytes bytes =
                new ChunkedBytes(CheckpointHeader.LENGTH + draft.result().size());
        draft.writeTo(bytes);
        return Surroundings.write(RESOURCE, action("writing", file), () -> {
            draft.beforeVisible().run();
            return bytes.equals(files.merge(file, bytes, (present, added) -> replace ? added : present));
        });
    }

    @Override
    public <T> T read(String file, ResultReader<T> reader) throws IOException {
        ChunkedBytes bytes = find("reading", file);
        return reader.read(bytes.open(0, bytes.size()), bytes.size());
    }

    @Override
    public byte[] head(String file, int length) throws IOException {
        return range(file, 0, length);
    }

    @Override
    public byte[] range(String file, long offset, int length) throws IOException {
        return find("reading a part of", file).open(offset, length).readAllBytes();
    }

    @Override
    public long size(String file) throws IOException {
        return find("looking for", file).size();
    }

    @Override
    public ResultLocation locate(String file) throws IOException {
        return new ResultLocation.InMemory(find("opening", file));
    }

    @Override
    public boolean link(String file, String second) {
        try {
            ChunkedBytes bytes = find("opening", file);
            return Surroundings.write(RESOURCE, action("writing", second), () -> {
                files.put(second, bytes);
                return true;
            });
        } catch (IOException noLink) {
            return false;
        }
    }

    @Override
    public List<String> folders() throws IOException {
        return Surroundings.read(
                RESOURCE,
                () -> "listing all graphs",
                () -> files.keySet().stream()
                        .map(file -> file.substring(0, file.indexOf('/')))
                        .distinct()
                        .sorted()
                        .toList());
    }

    private Map<String, ChunkedBytes> within(String folder) {
        return files.subMap(folder + "/", folder + (char) ('/' + 1));
    }

    @Override
    public List<String> names(String folder) throws IOException {
        return within(folder).isEmpty()
                ? List.of()
                : Surroundings.read(
                        RESOURCE,
                        action("listing", folder),
                        () -> within(folder).keySet().stream()
                                .map(file -> file.substring(folder.length() + 1))
                                .toList());
    }

    @Override
    public void delete(String file) throws IOException {
        if (files.containsKey(file)) {
            Surroundings.write(RESOURCE, action("deleting", file), () -> files.remove(file) != null);
        }
    }

    @Override
    public boolean deleteIfEmpty(String folder) {
        return within(folder).isEmpty();
    }

    @Override
    public boolean rename(String folder, String other) throws IOException {
        return within(other).isEmpty()
                && Surroundings.write(RESOURCE, action("renaming", folder), () -> {
                    within(folder).forEach((file, bytes) -> files.put(other + file.substring(folder.length()), bytes));
                    within(folder).clear();
                    return true;
                });
    }
}
