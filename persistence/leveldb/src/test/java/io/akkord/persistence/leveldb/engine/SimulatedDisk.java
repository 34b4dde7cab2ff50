package io.akkord.persistence.leveldb.engine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntBinaryOperator;

/** Changes real files without syncing them, and knows which bytes and directory entries a loss of power would spare. */
final class SimulatedDisk implements Disk {

    /** Runs before and after each operation takes effect, and may make it fail. */
    interface Step {
        void take() throws IOException;
    }

    private static final class Content {
        byte[] bytes = {};
        int synced;
    }

    private final Path directory;
    private final Map<String, Content> present = new HashMap<>();
    private final Map<String, Content> durable = new HashMap<>();
    private final List<Consumer<Map<String, Content>>> unsynced = new ArrayList<>();
    Step step = () -> {};
    int openFiles;

    SimulatedDisk(Path directory) {
        this.directory = directory;
    }

    private void changeEntries(Consumer<Map<String, Content>> change) throws IOException {
        change.accept(present);
        unsynced.add(change);
        step.take();
    }

    private static String name(Path file) {
        return file.getFileName().toString();
    }

    @Override
    public NewFile create(Path file) throws IOException {
        Content content = new Content();
        Files.write(file, content.bytes);
        changeEntries(entries -> entries.put(name(file), content));
        openFiles++;
        return new NewFile() {
            @Override
            public void write(byte[] bytes, int from, int length) throws IOException {
                append(Arrays.copyOfRange(bytes, from, from + length / 2));
                append(Arrays.copyOfRange(bytes, from + length / 2, from + length));
            }

            private void append(byte[] more) throws IOException {
                Files.write(file, more, StandardOpenOption.APPEND);
                content.bytes = Arrays.copyOf(content.bytes, content.bytes.length + more.length);
                System.arraycopy(more, 0, content.bytes, content.bytes.length - more.length, more.length);
                step.take();
            }

            @Override
            void sync() throws IOException {
                step.take();
                content.synced = content.bytes.length;
                step.take();
            }

            @Override
            public void close() {
                openFiles--;
            }
        };
    }

    @Override
    public void rename(Path file, Path target) throws IOException {
        Content content = present.get(name(file));
        Files.move(file, target, StandardCopyOption.REPLACE_EXISTING);
        changeEntries(entries -> {
            entries.remove(name(file));
            entries.put(name(target), content);
        });
    }

    @Override
    public void delete(Path file) throws IOException {
        Files.deleteIfExists(file);
        changeEntries(entries -> entries.remove(name(file)));
    }

    @Override
    public void syncEntries(Path synced) throws IOException {
        step.take();
        if (synced.equals(directory)) {
            unsynced.forEach(change -> change.accept(durable));
            unsynced.clear();
        }
        step.take();
    }

    /** The files if all that was not synced is lost. */
    Map<String, byte[]> synced() {
        return survivors(() -> false, (synced, written) -> synced);
    }

    /** The files if only the process dies. */
    Map<String, byte[]> written() {
        return survivors(() -> true, (synced, written) -> written);
    }

    /** The files if the disk has stored some of the other entries, and some of the other bytes, on its own. */
    Map<String, byte[]> partly(Random random) {
        return survivors(random::nextBoolean, (synced, written) -> random.nextInt(synced, written + 1));
    }

    private Map<String, byte[]> survivors(BooleanSupplier keepsChange, IntBinaryOperator length) {
        Map<String, Content> entries = new TreeMap<>(durable);
        unsynced.stream().filter(change -> keepsChange.getAsBoolean()).forEach(change -> change.accept(entries));
        Map<String, byte[]> files = new TreeMap<>();
        entries.forEach((name, content) ->
                files.put(name, Arrays.copyOf(content.bytes, length.applyAsInt(content.synced, content.bytes.length))));
        return files;
    }
}
