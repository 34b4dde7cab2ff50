package io.akkord.stream.kafka;

import io.akkord.stream.connect.Range;
import io.akkord.stream.connect.Source;
import io.akkord.stream.connect.SourceRecord;
import io.akkord.stream.value.StreamException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.errors.TimeoutException;

/** Reads a planned range, and finds out why if Kafka no longer has the records that it had. */
final class RangeReader {

    /** After this time without records, the reader checks whether they still exist. */
    private static final Duration FIRST_PATIENCE = Duration.ofSeconds(3);

    private final Topic topic;
    private final Range range;
    private final RangeMemo memo;
    private final int partition;

    RangeReader(Topic topic, Range range) {
        this.topic = topic;
        this.range = range;
        this.memo = RangeMemo.of(range);
        this.partition = SplitName.of(range).partition();
    }

    void read(Source.Receiver each) throws Exception {
        RangeMemo.Content planned = memo.content();
        if (planned.to() != range.to() || planned.from() < range.from()) {
            TopicAdmin.use(
                    topic.brokers(),
                    topic.topic(),
                    admin -> scan(admin, range.from(), range.to(), each::accept, each::lost));
            return;
        }
        Optional<List<SourceRecord>> kept = FetchedRanges.ofWorker().take(topic, range);
        for (SourceRecord record : kept.isPresent()
                ? kept.get()
                : TopicAdmin.use(topic.brokers(), topic.topic(), admin -> fetchPlanned(admin, each))) {
            each.accept(record);
        }
    }

    /** If the checksum matches, no request besides the fetch is needed. */
    private List<SourceRecord> fetchPlanned(TopicAdmin admin, Source.Receiver each) throws Exception {
        long from = memo.content().from();
        Fetcher.Cursor cursor = new Fetcher.Cursor(partition, from, range.to());
        try {
            Fetcher.use(
                    admin,
                    memo.topicId(),
                    1,
                    fetcher ->
                            fetcher.fetch(List.of(cursor), Runtime.getRuntime().maxMemory() / 8, FIRST_PATIENCE));
            if (isAsPlanned(cursor.records)) {
                return cursor.records;
            }
        } catch (OffsetOutOfRangeException | TimeoutException e) {
            // The scan below finds the cause.
        }
        cursor.records.clear();
        List<String> losses = new ArrayList<>();
        scan(admin, from, range.to(), cursor.records::add, losses::add);
        if (!isAsPlanned(cursor.records)) {
            each.lost(losses.isEmpty() ? compacted() : String.join(". ", losses));
        }
        return cursor.records;
    }

    private boolean isAsPlanned(List<SourceRecord> records) {
        return memo.content().equals(RangeMemo.Content.of(memo.content().from(), range.to(), records));
    }

    void requireKept(long records) throws Exception {
        Consumer<String> refuse = loss -> {
            throw new StreamException(loss + "; rewind to a later time");
        };
        boolean isComplete = TopicAdmin.use(topic.brokers(), topic.topic(), admin -> {
            boolean counts = admin.mayBeCompacted();
            long found = scan(admin, range.from(), counts ? range.to() : range.from() + 1, record -> {}, refuse);
            return !counts || found >= records;
        });
        if (!isComplete) {
            refuse.accept(compacted());
        }
    }

    private interface Taker {
        void accept(SourceRecord record) throws Exception;
    }

    /** Passes on the records that remain between two offsets, and returns their number. */
    private long scan(TopicAdmin admin, long from, long to, Taker each, Consumer<String> lost) throws Exception {
        String id = admin.describeKnown(memo.topicId()).id();
        if (memo.isOfOtherTopic(id) || range.memo().equals(RangeMemo.CLOSED)) {
            lost.accept(
                    memo.isOfOtherTopic(id)
                            ? recreated(topic.topic())
                            : topic.describe(range) + " was truncated or created again");
            return 0;
        }
        long intact = intactEnd(admin, admin.ends(List.of(partition)));
        if (intact < range.to()) {
            lost.accept(truncated(intact));
        }
        long end = Math.min(to, intact);
        return Fetcher.use(admin, id, 1, fetcher -> {
            long count = 0;
            for (long position = from; position < end; ) {
                Fetcher.Cursor some = fetcher.fetchSome(partition, position, end);
                if (some.deleted > 0) {
                    lost.accept(deleted(position, position + some.deleted));
                }
                for (SourceRecord record : some.records) {
                    each.accept(record);
                }
                count += some.records.size();
                position = some.position;
            }
            return count;
        });
    }

    /** Returns the end of the range, or the lower offset at which the partition was truncated, even if it has grown since. */
    long intactEnd(TopicAdmin admin, TopicAdmin.Offsets ends) throws IOException {
        return admin.intactEnd(new TopicAdmin.Mark(memo.topicId(), partition, range.to(), memo.epoch()), ends);
    }

    static String recreated(String topic) {
        return "The topic " + topic
                + " has another id than before, so it was deleted and created again, or these brokers are"
                + " another cluster. Unread records of the former topic are lost, and the present one would be read from its start";
    }

    String truncated(long end) {
        return topic.describe(range) + " was truncated at offset " + end + " after the stream had reached offset "
                + range.to() + ". That happens when a broker loses data or after an unclean leader election";
    }

    String deleted(long from, long to) {
        return "Kafka has deleted records of " + topic.describe(range) + " from offset " + from + " to " + (to - 1)
                + ", which the stream still needs. A longer retention of the topic prevents that";
    }

    private String compacted() {
        return "Compaction has removed records of " + topic.describe(range) + " between the offsets " + range.from()
                + " and " + range.to()
                + ", which the stream must read again. A higher min.compaction.lag.ms prevents that";
    }
}
