package io.akkord.persistence.verify;

import io.akkord.core.graph.SegmentCodec;
import io.akkord.execution.checkpoint.DurableFiles;
import io.akkord.persistence.replay.GraphJournal;
import io.akkord.persistence.store.GraphHistories;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * What a backup knows beyond its histories, in a text file beside its journal. It applies only as long as no graph has changed,
 * because a coordinator may run in a copy of the backup.
 *
 * @param journal the {@link #digest} of the histories
 * @param stateFiles the CRC32C of each state file of the streams
 * @param flaws the histories and streams that could not be copied, for people
 * @param unaligned those that are of another moment than the rest
 */
public record BackupManifest(long journal, Map<String, Long> stateFiles, List<String> flaws, List<String> unaligned) {

    private static final String FILE = "backup-manifest";

    /** A number that changes when a graph comes, goes or gains an event. */
    public static long digest(Set<String> histories, ToLongFunction<String> lastEvent) {
        return digest(histories.stream()
                .filter(GraphHistories::isGraph)
                .sorted()
                .map(id -> id + " " + lastEvent.applyAsLong(id))
                .toList());
    }

    private static long digest(List<String> lines) {
        return SegmentCodec.digest(bytes(lines));
    }

    private static byte[] bytes(List<String> lines) {
        return (String.join("\n", lines) + "\n").getBytes(StandardCharsets.UTF_8);
    }

    public void writeBeside(Path directory) throws IOException {
        List<String> lines = new ArrayList<>(List.of("journal " + journal));
        stateFiles.forEach((file, checksum) -> lines.add("state " + file + " " + checksum));
        flaws.forEach(flaw -> lines.add("flaw " + flaw.replaceAll("\\R", " ")));
        unaligned.forEach(id -> lines.add("unaligned " + id.replaceAll("\\R", " ")));
        lines.add("end " + digest(lines));
        DurableFiles.write(
                directory.resolveSibling(FILE),
                file -> Channels.newOutputStream(file).write(bytes(lines)));
    }

    /** The manifest beside the directory of these histories, if there is one that applies. Damage to the file is a flaw. */
    static Optional<BackupManifest> of(GraphJournal histories, Path directory) throws IOException {
        Path file = directory.resolveSibling(FILE);
        if (Files.notExists(file)) {
            return Optional.empty();
        }
        long journal = digest(histories.persistenceIds(), histories::highestSequenceNumber);
        List<String> lines = new String(Files.readAllBytes(file), StandardCharsets.UTF_8)
                .lines()
                .toList();
        int last = lines.size() - 1;
        if (last < 1 || !lines.get(last).equals("end " + digest(lines.subList(0, last)))) {
            return Optional.of(new BackupManifest(journal, Map.of(), List.of(file + " is damaged"), List.of()));
        }
        Map<String, Long> files = new TreeMap<>();
        behind("state ", lines)
                .map(line -> line.split(" "))
                .forEach(words -> files.put(words[0], Long.valueOf(words[1])));
        return lines.getFirst().equals("journal " + journal)
                ? Optional.of(new BackupManifest(
                        journal,
                        files,
                        behind("flaw ", lines).toList(),
                        behind("unaligned ", lines).toList()))
                : Optional.empty();
    }

    private static Stream<String> behind(String word, List<String> lines) {
        return lines.stream().filter(line -> line.startsWith(word)).map(line -> line.substring(word.length()));
    }
}
