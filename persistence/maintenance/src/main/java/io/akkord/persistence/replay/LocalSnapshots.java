package io.akkord.persistence.replay;

import io.akkord.persistence.chain.ChainPosition;
import io.akkord.persistence.chain.HighWaterMark;
import io.akkord.persistence.chain.HighWaterMarkFiles;
import io.akkord.persistence.chain.JournalRecordSerializer;
import io.akkord.persistence.chain.SnapshotRecord;
import io.akkord.persistence.store.StoredSnapshot;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ToLongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the directory of Akka's local snapshot store without an actor system.
 *
 * <p>A file {@code snapshot-<persistence id, URL-encoded>-<sequence number>-<milliseconds>} holds a header's length (4,
 * little-endian), the header (serializer's identifier, 4, little-endian, and its manifest), and what the serializer made.
 *
 * <p>An instance lists the directory once for all ids, when it is first asked, and does not see files that appear later.
 * Not safe for use by several threads.
 */
public final class LocalSnapshots {

    private static final Logger LOG = LoggerFactory.getLogger(LocalSnapshots.class);
    private static final Pattern NAME = Pattern.compile("snapshot-(.+)-(\\d+)-(\\d+)");

    private final Path directory;
    private @Nullable Map<String, List<Path>> listing;

    public LocalSnapshots(Path directory) {
        this.directory = directory;
    }

    /** Ids that have snapshots, in ascending order. */
    public Set<String> ids() throws IOException {
        return Collections.unmodifiableSet(filesById().keySet());
    }

    private Map<String, List<Path>> filesById() throws IOException {
        if (listing == null) {
            listing = list();
        }
        return listing;
    }

    private Map<String, List<Path>> list() throws IOException {
        Map<String, List<Path>> byId = new TreeMap<>();
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.sorted().toList()) {
                Matcher name = NAME.matcher(file.getFileName().toString());
                if (name.matches()) {
                    String id = URLDecoder.decode(name.group(1), StandardCharsets.UTF_8);
                    byId.computeIfAbsent(id, first -> new ArrayList<>()).add(file);
                }
            }
            return byId;
        } catch (NoSuchFileException e) {
            return Map.of();
        }
    }

    /** Intact snapshots of an id, the oldest first; damaged ones are left out with a warning. */
    public List<StoredSnapshot> of(String persistenceId) throws IOException {
        List<StoredSnapshot> found = new ArrayList<>();
        for (Path file : files(persistenceId)) {
            try {
                read(file, persistenceId).ifPresent(found::add);
            } catch (IOException e) {
                LOG.warn("the snapshot {} is left out: {}", file, e.toString());
            }
        }
        found.sort(Comparator.comparingLong(snapshot -> snapshot.last().number()));
        return found;
    }

    /**
     * A file that should be a snapshot of an id.
     *
     * @param number the last event that it includes, by its name
     * @param snapshot what it is, if it is intact
     * @param problem what it is not
     */
    public record Candidate(Path file, long number, Optional<StoredSnapshot> snapshot, Optional<String> problem) {}

    /** All files of an id, each read and checked, in the order of their events. */
    public List<Candidate> candidates(String persistenceId) throws IOException {
        List<Candidate> found = new ArrayList<>();
        for (Path file : files(persistenceId)) {
            found.add(candidate(file, persistenceId));
        }
        found.sort(Comparator.comparingLong(Candidate::number));
        return found;
    }

    private static Candidate candidate(Path file, String persistenceId) {
        long number = sequenceNumber(file);
        try {
            Optional<StoredSnapshot> snapshot = read(file, persistenceId);
            return new Candidate(
                    file,
                    number,
                    snapshot,
                    snapshot.isPresent() ? Optional.empty() : Optional.of("another program wrote it"));
        } catch (IOException e) {
            return new Candidate(file, number, Optional.empty(), Optional.of(String.valueOf(e.getMessage())));
        }
    }

    /**
     * Renames snapshots that include events behind the last one of their id, so that Akka does not find them.
     *
     * @param last the number of an id's last event
     * @return ids that had some
     */
    public Set<String> setAside(ToLongFunction<String> last) throws IOException {
        listing = null;
        Set<String> found = new TreeSet<>();
        for (Map.Entry<String, List<Path>> ofId : list().entrySet()) {
            long end = last.applyAsLong(ofId.getKey());
            for (Path file : ofId.getValue()) {
                if (sequenceNumber(file) > end) {
                    Files.move(file, file.resolveSibling(file.getFileName() + ".set-aside"));
                    found.add(ofId.getKey());
                }
            }
        }
        return found;
    }

    /** As {@link #setAside}, with the last events that a directory of marks records. An id without a mark has no events. */
    public Set<String> setAsideBehindMarks(Path marks) throws IOException {
        if (filesById().isEmpty()) {
            return Set.of();
        }
        try (HighWaterMarkFiles books = HighWaterMarkFiles.use(marks)) {
            return setAside(id -> {
                try (HighWaterMark mark = HighWaterMark.open(books, id)) {
                    return mark.read().map(ChainPosition::number).orElse(0L);
                }
            });
        }
    }

    /** All files of an id, damaged ones too. */
    public List<Path> files(String persistenceId) throws IOException {
        return List.copyOf(filesById().getOrDefault(persistenceId, List.of()));
    }

    private static Optional<StoredSnapshot> read(Path file, String persistenceId) throws IOException {
        ByteBuffer in = ByteBuffer.wrap(Files.readAllBytes(file)).order(ByteOrder.LITTLE_ENDIAN);
        int header = in.remaining() < 8 ? -1 : in.getInt();
        if (header < 4 || header > in.remaining()) {
            throw new IOException("its header is damaged");
        }
        if (in.getInt() != JournalRecordSerializer.IDENTIFIER) {
            return Optional.empty();
        }
        byte[] payload = new byte[in.remaining() - (header - 4)];
        in.position(in.position() + header - 4).get(payload);
        SnapshotRecord record = new SnapshotRecord(payload);
        Optional<String> problem = record.problem();
        if (problem.isPresent()) {
            throw new IOException(problem.get());
        }
        if (!record.isOf(persistenceId)) {
            throw new IOException("it belongs to another persistence id");
        }
        return Optional.of(new StoredSnapshot(record.last(), part(file, 3), record.state()));
    }

    static long sequenceNumber(Path file) {
        return part(file, 2);
    }

    private static long part(Path file, int group) {
        Matcher name = NAME.matcher(file.getFileName().toString());
        return name.matches() ? Long.parseLong(name.group(group)) : 0;
    }
}
