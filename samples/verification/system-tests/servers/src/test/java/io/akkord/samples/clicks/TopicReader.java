package io.akkord.samples.clicks;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.akkord.stream.connect.Range;
import io.akkord.stream.connect.Source;
import io.akkord.stream.connect.SourceRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Reads a source batch by batch as a stream does, and accepts losses. */
final class TopicReader implements Source.Survey, Source.Receiver {

    final List<String> losses = new ArrayList<>();
    final Set<String> blocked = new HashSet<>();
    boolean isFinal;

    private final Source source;
    private final Map<String, Range> last = new TreeMap<>();
    private final List<SourceRecord> records = new ArrayList<>();

    TopicReader(Source source) {
        this.source = source;
    }

    List<SourceRecord> batch() throws Exception {
        blocked.clear();
        source.survey(this).forEach(range -> last.put(range.split(), range));
        return again();
    }

    /** Reads the last batch once more, as another worker would. */
    List<SourceRecord> again() throws Exception {
        records.clear();
        for (Range range : last.values()) {
            if (range.to() > range.from()) {
                source.read(range, this);
            }
        }
        return List.copyOf(records);
    }

    /** Reads batches until a number of records has become visible. */
    List<SourceRecord> all(int count) throws Exception {
        List<SourceRecord> all = new ArrayList<>();
        while (all.size() < count) {
            all.addAll(batch());
        }
        return all;
    }

    List<String> values() throws Exception {
        return batch().stream().map(record -> new String(record.value(), UTF_8)).toList();
    }

    long lag() {
        return last.values().stream()
                .mapToLong(range -> range.end() - range.to())
                .sum();
    }

    @Override
    public void accept(long offset, byte[] bytes) {
        throw new AssertionError("the record has no metadata");
    }

    @Override
    public void accept(SourceRecord record) {
        records.add(record);
    }

    @Override
    public Map<String, Range> last() {
        return last;
    }

    @Override
    public boolean isMissing(String split) {
        return false;
    }

    @Override
    public boolean isFinal() {
        return isFinal;
    }

    @Override
    public Instant now() {
        return Instant.EPOCH;
    }

    @Override
    public Duration idleness() {
        return Duration.ZERO;
    }

    @Override
    public void blocked(String split) {
        blocked.add(split);
    }

    @Override
    public void idle(String split) {}

    @Override
    public void lost(String description) {
        losses.add(description);
    }
}
