package io.akkord.actors.measure;

import io.akkord.actors.protocol.AdminReply;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;

/**
 * Lines in a few files, each named by the time at which it was begun; the oldest goes when there are too many. Nothing is synced. Any
 * threads and processes may write and read at the same time.
 */
public record MeasurementFiles(Path directory) {

    private static final String ENDING = ".jsonl";
    private static final int FILES = 4;

    /** Half of what a message may have, and far more than a line. */
    private static final int PAGE_BYTES = 256 * 1024;

    public static MeasurementFiles beside(Path journal) {
        return new MeasurementFiles(journal.toAbsolutePath().resolveSibling("measurements"));
    }

    /** @param limit bytes that all files may have together, but for the last lines */
    void append(String lines, long limit, long nowMillis) throws IOException {
        if (Files.notExists(directory)) {
            Files.createDirectory(directory);
        }
        List<Long> files = files();
        long last = files.isEmpty() ? 0 : files.getLast();
        if (files.isEmpty() || Files.size(path(last)) + lines.length() > limit / FILES) {
            for (long old : files.subList(0, Math.max(0, files.size() - FILES + 1))) {
                Files.deleteIfExists(path(old));
            }
            last = Math.max(last + 1, nowMillis);
        }
        Files.writeString(path(last), lines, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    /** The next whole lines behind a place, which is 0 and 0 at first; none if there are no more. */
    public AdminReply.Measurements read(long file, long offset) throws IOException {
        for (long each : files()) {
            long from = each == file ? offset : 0;
            byte[] bytes = each < file ? new byte[0] : page(each, from);
            int end = bytes.length;
            while (end > 0 && bytes[end - 1] != '\n') {
                end--;
            }
            if (end > 0) {
                return new AdminReply.Measurements(new String(bytes, 0, end, StandardCharsets.UTF_8), each, from + end);
            }
        }
        return new AdminReply.Measurements("", file, offset);
    }

    private byte[] page(long file, long from) throws IOException {
        try (InputStream in = Files.newInputStream(path(file))) {
            return in.skip(from) == from ? in.readNBytes(PAGE_BYTES) : new byte[0];
        } catch (NoSuchFileException deletedMeanwhile) {
            return new byte[0];
        }
    }

    private List<Long> files() throws IOException {
        try (Stream<Path> all = Files.list(directory)) {
            return all.map(path -> String.valueOf(path.getFileName()))
                    .filter(name -> name.matches("\\d{1,18}\\" + ENDING))
                    .map(name -> Long.valueOf(name.replace(ENDING, "")))
                    .sorted()
                    .toList();
        } catch (NoSuchFileException none) {
            return List.of();
        }
    }

    private Path path(long file) {
        return directory.resolve(file + ENDING);
    }
}
