package io.akkord.stream.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.akkord.stream.connect.Range;
import io.akkord.stream.connect.Source;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Surveys and reads a source as a stream does that accepts losses, with a clock that the test moves. */
public final class SourceReader implements Source.Survey {

    public final List<String> losses = new ArrayList<>();

    private final Source source;
    private final Map<String, Range> last = new TreeMap<>();
    private final Set<String> missing = new HashSet<>();
    private final Set<String> idle = new HashSet<>();
    private Instant now = Instant.parse("2021-01-01T00:00:00Z");

    public SourceReader(Source source) {
        this.source = source;
    }

    /** Writes a file again and keeps its modification time, as {@code cp -p} can. */
    public static void overwriteKeepingTime(Path file, String text) throws IOException {
        assumeTrue(file.getFileSystem().supportedFileAttributeViews().contains("unix"));
        FileTime modified = Files.getLastModifiedTime(file);
        Object changed = Files.getAttribute(file, "unix:ctime");
        // The clock of a file system advances in steps of some milliseconds.
        while (changed.equals(Files.getAttribute(file, "unix:ctime"))) {
            Files.setLastModifiedTime(Files.writeString(file, text), modified);
        }
    }

    public List<Range> plan() throws IOException {
        idle.clear();
        List<Range> ranges = source.survey(this);
        Set<String> absent = new HashSet<>(last.keySet());
        for (Range range : ranges) {
            absent.remove(range.split());
            missing.remove(range.split());
            Range before = last.put(range.split(), range);
            assertThat(range.from()).isEqualTo(before == null ? range.from() : before.to());
            assertThat(range.to()).isBetween(range.from(), range.end());
        }
        absent.stream()
                .filter(missing::add)
                .map(last::get)
                .filter(range -> range.to() < range.end())
                .forEach(range -> lost(source.describe(range) + " has vanished with lag"));
        return ranges;
    }

    public List<String> read(List<Range> ranges) throws Exception {
        List<String> records = new ArrayList<>();
        for (Range range : ranges) {
            if (range.from() < range.to()) {
                source.read(range, (offset, bytes) -> records.add(new String(bytes, StandardCharsets.UTF_8)));
            }
        }
        return records;
    }

    /** Lets time pass, and reads batches until one is empty. */
    public List<String> after(long seconds) throws Exception {
        now = now.plusSeconds(seconds);
        List<String> records = new ArrayList<>();
        for (List<Range> ranges = plan();
                ranges.stream().anyMatch(range -> range.from() < range.to());
                ranges = plan()) {
            records.addAll(read(ranges));
        }
        return records;
    }

    public long lag() {
        return last.values().stream()
                .mapToLong(range -> range.end() - range.to())
                .sum();
    }

    public List<String> idleFiles() {
        return idle.stream()
                .map(split ->
                        Path.of(source.describe(last.get(split))).getFileName().toString())
                .sorted()
                .toList();
    }

    @Override
    public Map<String, Range> last() {
        return last;
    }

    @Override
    public boolean isMissing(String split) {
        return missing.contains(split);
    }

    @Override
    public boolean isFinal() {
        return false;
    }

    @Override
    public Instant now() {
        return now;
    }

    @Override
    public Duration idleness() {
        return Duration.ofSeconds(30);
    }

    @Override
    public void blocked(String split) {}

    @Override
    public void idle(String split) {
        idle.add(split);
    }

    @Override
    public void lost(String description) {
        losses.add(description);
    }
}
