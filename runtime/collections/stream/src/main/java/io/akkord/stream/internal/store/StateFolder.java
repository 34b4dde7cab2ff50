package io.akkord.stream.internal.store;

import io.akkord.api.internal.Redaction;
import io.akkord.api.internal.Surroundings;
import io.akkord.api.internal.WorkerEnvironment;
import io.akkord.api.internal.bytes.PackedReader;
import io.akkord.api.internal.bytes.PackedWriter;
import io.akkord.storage.Storage;
import io.akkord.storage.internal.store.Location;
import io.akkord.stream.internal.client.Clients;
import io.akkord.stream.value.StreamException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;

/**
 * The files of one stream's state and outbox in the checkpoint store. A file never changes. Its name consists of the batch that wrote it, the
 * operator, the partition and a hash, so attempts that differ cannot overwrite each other.
 *
 * @param name the stream's name and a random part, which only those know who may read the stream's graphs
 */
public record StateFolder(String name) {
    private static final Pattern FOLDER = Pattern.compile("[\\w-]{1,64}\\.[0-9a-f-]{36}");
    private static final Pattern FILE = Pattern.compile("(\\d{1,18})-(\\d+-\\d+)-[0-9a-f-]+\\.(log|snapshot|sst|out)");
    private static final Duration ABANDONED_AFTER = Duration.ofDays(1);
    private static final int FORMAT = 1;
    private static final int HEADER_BYTES = 1 + Integer.BYTES;

    public StateFolder {
        if (!FOLDER.matcher(name).matches()) {
            throw new IllegalArgumentException("this is not the name of a stream's state: " + name);
        }
    }

    public static StateFolder create(String stream) {
        return new StateFolder(stream + "." + Surroundings.uniqueId());
    }

    public String stream() {
        return name.substring(0, name.indexOf('.'));
    }

    private String url() {
        return Storage.resolve(WorkerEnvironment.current().stateFolder(), name);
    }

    private String url(String file) {
        return Storage.resolve(url(), parse(file).group());
    }

    private static Matcher parse(String file) {
        Matcher parts = FILE.matcher(file);
        if (!parts.matches()) {
            throw new IllegalArgumentException("this is not the name of a state file: " + file);
        }
        return parts;
    }

    public static long batchOf(String file) {
        return Long.parseLong(parse(file).group(1));
    }

    /**
     * Names a file of the outbox.
     *
     * @param id consists of hexadecimal digits and dashes
     */
    public static String outputFile(long batch, String id) {
        return batch + "-0-0-" + id + ".out";
    }

    public boolean has(String file) throws IOException {
        return Storage.unguarded().find(url(file)).isPresent();
    }

    /** Returns false if another attempt has written the file. */
    public boolean write(String file, byte[] content) throws IOException {
        return Storage.unguarded().createIfAbsent(url(file), out -> {
            out.write(new PackedWriter()
                    .oneByte(FORMAT)
                    .fixedInt(checksum(content, 0))
                    .toBytes());
            out.write(content);
        });
    }

    public PackedReader read(String file) throws IOException {
        try (InputStream in = open(file)) {
            byte[] bytes = in.readAllBytes();
            PackedReader reader = new PackedReader(bytes);
            if (bytes.length < HEADER_BYTES
                    || reader.oneByte() != FORMAT
                    || reader.fixedInt() != checksum(bytes, HEADER_BYTES)) {
                throw unusable(file, "is damaged");
            }
            return reader;
        }
    }

    private static int checksum(byte[] bytes, int from) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, from, bytes.length - from);
        return (int) crc.getValue();
    }

    /** Returns the checksum of the file. */
    long upload(Path local, String file) throws IOException {
        CRC32C crc = new CRC32C();
        Storage.unguarded().write(url(file), out -> Files.copy(local, new CheckedOutputStream(out, crc)));
        return crc.getValue();
    }

    void download(String file, long checksum, Path local) throws IOException {
        CRC32C crc = new CRC32C();
        try (InputStream in = open(file);
                OutputStream out = new CheckedOutputStream(Files.newOutputStream(local), crc)) {
            in.transferTo(out);
        }
        if (crc.getValue() != checksum) {
            throw unusable(file, "is damaged");
        }
    }

    private InputStream open(String file) throws IOException {
        Storage storage = Storage.unguarded();
        return storage.open(storage.find(url(file)).orElseThrow(() -> unusable(file, "is missing")));
    }

    /** The cause distinguishes this failure from state that does not fit a program. */
    private StreamException unusable(String file, String why) {
        return new StreamException(
                "the state file " + Redaction.address(url(file)) + " " + why
                        + "; restore it from a backup and resume the stream, or rewind the stream to compute its state again",
                new FileSystemException(file, null, why));
    }

    /** Deletes the files of the outbox that belong to earlier batches. */
    public void retainOutput(long firstBatch) throws IOException {
        for (String file : Storage.unguarded().names(url())) {
            if (file.endsWith(".out") && FILE.matcher(file).matches() && batchOf(file) < firstBatch) {
                Storage.unguarded().delete(url(file));
            }
        }
    }

    /** Deletes the state files of earlier batches that these versions do not need. No later version can need them either. */
    public void retain(Collection<StateVersion> versions, long nextBatch) throws IOException {
        Set<String> needed = new HashSet<>();
        Map<String, Long> firstLog = new HashMap<>();
        for (StateVersion version : versions) {
            if (!version.isEmpty()) {
                needed.add(version.snapshot());
                Snapshot.read(read(version.snapshot())).tables().values().forEach(table -> needed.add(table.file()));
                firstLog.put(parse(version.snapshot()).group(2), batchOf(version.snapshot()));
            }
        }
        for (String file : Storage.unguarded().names(url())) {
            Matcher parts = FILE.matcher(file);
            if (parts.matches() && !file.endsWith(".out") && !needed.contains(file)) {
                long keptFrom = file.endsWith(".log") ? firstLog.getOrDefault(parts.group(2), nextBatch) : nextBatch;
                if (batchOf(file) < keptFrom) {
                    Storage.unguarded().delete(url(file));
                }
            } else if (file.startsWith(".") && file.endsWith(".tmp")) {
                deleteIfAbandoned(Location.of(url()).resolve(file));
            }
        }
    }

    /** A worker that is killed while it writes to a directory leaves its temporary file behind. */
    private static void deleteIfAbandoned(Location draft) throws IOException {
        try {
            if (draft.isLocal()
                    && System.currentTimeMillis()
                                    - Files.getLastModifiedTime(draft.toPath()).toMillis()
                            > ABANDONED_AFTER.toMillis()) {
                Files.delete(draft.toPath());
            }
        } catch (NoSuchFileException renamed) {
            // Its writer has finished.
        }
    }

    /** Deletes all files, and what this worker has cached, including the stream's connections. */
    public boolean delete() throws IOException {
        Clients.release(stream());
        Replicas.ofWorker().evict(this);
        Storage.unguarded().delete(url());
        return true;
    }
}
