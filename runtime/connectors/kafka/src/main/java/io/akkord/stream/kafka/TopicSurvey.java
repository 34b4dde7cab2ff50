package io.akkord.stream.kafka;

import io.akkord.stream.connect.Range;
import io.akkord.stream.connect.Source;
import io.akkord.stream.internal.StreamLog;
import io.akkord.stream.internal.client.SettingsFile;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Plans the next range of each partition. Kafka cannot tell the uncompressed size of records, so the survey fetches them and
 * leaves them in {@link FetchedRanges} for the reader. A topic without new records costs two requests.
 */
final class TopicSurvey {

    /** Where a partition continues. */
    private record Start(SplitName split, long offset, RangeMemo memo) {
        int partition() {
            return split.partition();
        }
    }

    private final TopicSource source;
    private final TopicAdmin admin;
    private final Source.Survey survey;

    /** The last range of the latest generation of each partition. */
    private final Map<Integer, Range> last;

    private final TopicAdmin.Description topic;
    private final TopicAdmin.Offsets ends;
    private final List<Range> ranges = new ArrayList<>();

    TopicSurvey(TopicSource source, TopicAdmin admin, Source.Survey survey) throws IOException {
        this.source = source;
        this.admin = admin;
        this.survey = survey;
        this.last = SplitName.latest(survey.last());
        this.topic = last.isEmpty()
                ? admin.describe("").orElseThrow(() -> admin.brokers().missing(admin.topic()))
                : admin.describeKnown(
                        RangeMemo.of(last.values().iterator().next()).topicId());
        this.ends = admin.ends(topic.partitions());
    }

    List<Range> ranges() throws IOException {
        List<Start> starts = last.isEmpty() ? firstStarts() : nextStarts();
        List<Start> behind = starts.stream().filter(this::isBehind).toList();
        TopicAdmin.Offsets stable =
                admin.stableEnds(behind.stream().map(Start::partition).toList());
        Map<Integer, Fetcher.Cursor> fetched = fetch(behind, stable);
        for (Start start : starts) {
            plan(start, readableEnd(start, stable), fetched.get(start.partition()));
        }
        FetchedRanges.ofWorker().evict();
        return ranges;
    }

    private boolean isBehind(Start start) {
        return start.offset < ends.of(start.partition());
    }

    private long readableEnd(Start start, TopicAdmin.Offsets stable) {
        return isBehind(start) ? Math.min(stable.of(start.partition()), ends.of(start.partition())) : start.offset;
    }

    private List<Start> firstStarts() throws IOException {
        if (source.startGroup().isPresent()) {
            return new ConsumerGroup(admin, source.startGroup().get())
                    .starts(topic.partitions(), survey).entrySet().stream()
                            .map(own -> new Start(new SplitName(own.getKey(), 0), own.getValue(), RangeMemo.UNKNOWN))
                            .toList();
        }
        if (source.consumerGroup().isEmpty()
                && SettingsFile.read(admin.brokers().settingsFile()).containsKey("group.id")) {
            StreamLog.warn("A stream reads " + source.name() + " without the group.id of its settings file. Use"
                    + " startingAtGroup to start at the offsets of a group, and withConsumerGroup to report offsets.");
        }
        TopicAdmin.Offsets found = source.start().equals(Instant.MAX)
                ? admin.stableEnds(topic.partitions())
                : admin.at(source.start(), topic.partitions());
        return topic.partitions().stream()
                .map(each -> new Start(
                        new SplitName(each, 0), found.of(each) < 0 ? ends.of(each) : found.of(each), RangeMemo.UNKNOWN))
                .toList();
    }

    private List<Start> nextStarts() throws IOException {
        List<Range> open = last.values().stream()
                .filter(range -> !range.memo().equals(RangeMemo.CLOSED))
                .toList();
        boolean isRecreated =
                open.stream().anyMatch(range -> RangeMemo.of(range).isOfOtherTopic(topic.id()));
        if (isRecreated) {
            survey.lost(RangeReader.recreated(admin.topic()));
            open.forEach(this::close);
        }
        List<Start> starts = new ArrayList<>();
        for (int partition : topic.partitions()) {
            Range before = last.get(partition);
            if (before == null) {
                starts.add(new Start(new SplitName(partition, 0), 0, RangeMemo.UNKNOWN));
            } else if (isRecreated || before.memo().equals(RangeMemo.CLOSED)) {
                starts.add(new Start(SplitName.of(before).next(), 0, RangeMemo.UNKNOWN));
            } else {
                starts.add(after(before));
            }
        }
        if (!isRecreated && open.size() > starts.size()) {
            throw new IOException(admin.brokers().label() + " reports " + starts.size() + " partitions of "
                    + admin.topic() + ", which had " + open.size()
                    + "; if the topic was created again, add the missing partitions");
        }
        return starts;
    }

    private Start after(Range before) throws IOException {
        RangeReader reader = new RangeReader(source.topic(), before);
        long intact = reader.intactEnd(admin, ends);
        if (intact == before.to()) {
            return new Start(SplitName.of(before), before.to(), RangeMemo.of(before));
        }
        survey.lost(reader.truncated(intact));
        close(before);
        return new Start(SplitName.of(before).next(), intact, RangeMemo.UNKNOWN);
    }

    private void close(Range range) {
        ranges.add(new Range(range.split(), range.to(), range.to(), range.to(), RangeMemo.CLOSED));
        survey.idle(range.split());
    }

    private Map<Integer, Fetcher.Cursor> fetch(List<Start> behind, TopicAdmin.Offsets stable) throws IOException {
        List<Start> readable = behind.stream()
                .filter(start -> start.offset < readableEnd(start, stable))
                .toList();
        if (readable.isEmpty()) {
            return Map.of();
        }
        if (readable.stream().anyMatch(start -> start.memo.isNext())) {
            readable = readable.stream().filter(start -> start.memo.isNext()).toList();
        }
        long share = Math.max(1, source.topic().batchRecords() / readable.size());
        List<Fetcher.Cursor> cursors = readable.stream()
                .map(start -> new Fetcher.Cursor(
                        start.partition(), start.offset, Math.min(start.offset + share, readableEnd(start, stable))))
                .toList();
        Fetcher.use(
                admin,
                topic.id(),
                topic.partitions().size(),
                fetcher -> fetcher.fetch(cursors, source.batchBytes(), Brokers.PATIENCE));
        return cursors.stream().collect(Collectors.toMap(cursor -> cursor.partition, cursor -> cursor));
    }

    private void plan(Start start, long readableEnd, Fetcher.@Nullable Cursor fetched) {
        long to = fetched == null ? start.offset : fetched.position;
        long logEnd = ends.of(start.partition());
        // Committed records may lie behind an open transaction. An ending stream awaits those, but not later
        // transactions.
        long awaited = !survey.isFinal() ? 0 : start.memo.awaited() > 0 ? start.memo.awaited() : logEnd;
        if (readableEnd < logEnd && (!survey.isFinal() || readableEnd < awaited)) {
            survey.blocked(start.split.toString());
        }
        RangeMemo.Content content = fetched == null || to == start.offset
                ? start.memo.content()
                : RangeMemo.Content.of(start.offset + fetched.deleted, to, fetched.records);
        Range range = new Range(
                start.split.toString(),
                start.offset,
                to,
                Math.max(Math.max(to, readableEnd), Math.min(awaited, logEnd)),
                new RangeMemo(
                                topic.id(),
                                ends.epoch(start.partition()),
                                awaited,
                                content,
                                fetched != null && to == start.offset)
                        .toString());
        if (fetched != null && to > start.offset) {
            if (fetched.deleted > 0 && !last.isEmpty()) {
                survey.lost(new RangeReader(source.topic(), range).deleted(start.offset, content.from()));
            }
            FetchedRanges.ofWorker().put(source.topic(), range, fetched);
        }
        ranges.add(range);
    }
}
