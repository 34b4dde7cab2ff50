package io.akkord.legacy.value;

import static java.util.Map.entry;

import io.akkord.legacy.stream.BlockingRestoreCheck;
import io.akkord.legacy.stream.Delivery;
import io.akkord.legacy.stream.LegacyPrograms;
import io.akkord.legacy.stream.WriteTask;
import io.akkord.legacy.text.GuessedText;
import io.akkord.stream.internal.job.Edge;
import io.akkord.stream.internal.job.Job;
import io.akkord.stream.internal.outbox.Outbox;
import io.akkord.stream.internal.task.Feeds;
import io.akkord.stream.internal.task.Outputs;
import io.akkord.stream.internal.task.PlanTask;
import io.akkord.stream.internal.task.Receipt;
import io.akkord.stream.internal.task.RestoreCheck;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The changes of the records of streams. */
final class StreamRecords {

    private static final String INTERNAL = "io.akkord.stream.internal.";
    private static final String ROUND = "io.akkord.stream.round.";
    private static final String ENCODING = "encoding";
    private static final String SKIPS_UNDERSCORES = "skipsUnderscores";
    private static final String TIME = "time";
    private static final String REPLACES_TIMESTAMPS = "replacesTimestamps";

    static final Map<String, RecordChange> CHANGES = Map.ofEntries(
            entry(INTERNAL + "job.Settings", gained(TIME, LegacyPrograms.TIME_RULES)),
            entry("io.akkord.stream.kafka.TopicSink", gained(REPLACES_TIMESTAMPS, true)),
            entry("io.akkord.stream.kafka.TopicRecordSink", gained(REPLACES_TIMESTAMPS, true)),
            entry(
                    "io.akkord.stream.file.Folder",
                    RecordChange.ofMembers(
                            stored -> stored.with(ENCODING, Optional.of(GuessedText.NAME))
                                    .with(SKIPS_UNDERSCORES, true),
                            present -> present.without(SKIPS_UNDERSCORES)
                                    .with(ENCODING, GuessedText.unlessGuessed(present.get(ENCODING))))),
            entry(INTERNAL + "job.Layout$Node", plain("lateness", "latenessMillis", 0L)),
            entry(
                    INTERNAL + "outbox.Outbox",
                    RecordChange.ofMembers(
                            outbox -> outbox.without("hasLimits"), outbox -> outbox.with("hasLimits", false))),
            entry(
                    INTERNAL + "outbox.StoreTask",
                    RecordChange.ofMembers(StreamRecords::readStoreTask, StreamRecords::writeStoreTask)),
            entry(
                    INTERNAL + "source.Watermarks",
                    RecordChange.ofMembers(
                            stored -> stored.without("reportsSilence"),
                            present -> present.with("reportsSilence", Optional.of(true)))),
            entry(INTERNAL + "state.Partition", plain("buffered", "held", 0L)),
            entry(INTERNAL + "task.Delivery$Feed", plain("arrivalOrder", "isInArrivalOrder", false)),
            entry(INTERNAL + "task.PlanTask", renamed("restoreCheck", "numbering")),
            entry(INTERNAL + "task.Receipt$Alarm", plain("byClock", "isByClock", false)),
            entry(
                    INTERNAL + "task.RestoreCheck",
                    new RecordChange((stored, _) -> readRestoreCheck(stored), StreamRecords::writeRestoreCheck)),
            entry(
                    INTERNAL + "task.Routing",
                    RecordChange.ofMembers(StreamRecords::readRouting, StreamRecords::writeRouting)),
            entry(INTERNAL + "time.Watermark", plain("silence", "isSilent", false)),
            entry(
                    ROUND + "Checkpoint",
                    RecordChange.ofMembers(StreamRecords::readCheckpoint, StreamRecords::writeCheckpoint)),
            entry(ROUND + "RoundEnd", plain("takeover", "takeover", 0L)),
            entry(ROUND + "RoundFigures$Details", plain("takeover", "takeover", 0L)),
            entry(ROUND + "RoundStart", plain("firstOutput", "firstOutput", 0L)));

    private StreamRecords() {}

    /** An optional member has become a plain one, in which a default stands for the empty value. */
    private static RecordChange plain(String former, String name, Object absent) {
        return RecordChange.ofMembers(
                stored -> stored.without(former)
                        .with(name, stored.<Optional<Object>>get(former).orElse(absent)),
                present -> present.without(name)
                        .with(former, Optional.<Object>of(present.get(name)).filter(value -> !value.equals(absent))));
    }

    /** What the stored record did without a choice has become one of several. */
    private static RecordChange gained(String name, Object stored) {
        return RecordChange.ofMembers(
                record -> record.with(name, stored), present -> unlessStored(present, name, stored));
    }

    /** Another choice is kept as a member that is never absent, so that the record is not written in its former shape. */
    private static OldRecord unlessStored(OldRecord present, String name, Object stored) {
        return stored.equals(present.get(name)) ? present.without(name) : present.with(name, true);
    }

    private static RecordChange renamed(String former, String name) {
        return RecordChange.ofMembers(
                stored -> stored.without(former).with(name, stored.get(former)),
                present -> present.without(name).with(former, present.get(name)));
    }

    private static OldRecord readStoreTask(OldRecord task) {
        return task.without("gather")
                .with("feeds", task.<Delivery.Gather>get("gather").toFeeds())
                .with("sinks", task.<WriteTask>get("sinks").outputs());
    }

    private static OldRecord writeStoreTask(OldRecord task) {
        Feeds feeds = task.get("feeds");
        Outputs sinks = task.get("sinks");
        return task.without("feeds")
                .with("gather", new Delivery.Gather(feeds.outputs(), feeds.feeds()))
                .with("sinks", new WriteTask(sinks.stream(), sinks.mark(), sinks.targets(), sinks.operators()));
    }

    private static PlanTask.Numbering readRestoreCheck(OldRecord stored) {
        Optional<Integer> sinks = stored.get("outboxSinks");
        List<Job.Output> outputs = stored.get("outputs");
        RestoreCheck check = new RestoreCheck(
                stored.get("series"), outputs, stored.<Boolean>get("acceptsDuplicates"), sinks.orElse(outputs.size()));
        return sinks.isPresent() ? check : new BlockingRestoreCheck(check);
    }

    private static OldRecord writeRestoreCheck(OldRecord check) {
        return check.without("sinks").with("outboxSinks", Optional.of(check.<Integer>get("sinks")));
    }

    /** A round of release 0.3 goes on without panes, because a batch that is computed again must be cut at the same place. */
    private static OldRecord readRouting(OldRecord routing) {
        List<Edge> edges = routing.get("edges");
        boolean hasPanes = routing.<Optional<?>>get("outbox").isPresent();
        return routing.without("outbox", "skipped")
                .with(TIME, LegacyPrograms.TIME_RULES)
                .with("edges", hasPanes ? edges.stream().map(Edge::withPanes).toList() : edges)
                .with("skipIds", routing.<Optional<List<String>>>get("skipped").orElse(List.of()));
    }

    private static OldRecord writeRouting(OldRecord routing) {
        return unlessStored(routing, TIME, LegacyPrograms.TIME_RULES)
                .without("skipIds")
                .with("outbox", Optional.of(true))
                .with(
                        "skipped",
                        Optional.of(routing.<List<String>>get("skipIds")).filter(ids -> !ids.isEmpty()));
    }

    /** The phase of the receipt counted, unless it referred to the outbox. */
    private static OldRecord readCheckpoint(OldRecord checkpoint) {
        Receipt.Phase phase = checkpoint.<Receipt>get("receipt").phase();
        Outbox outbox = checkpoint.<Optional<Outbox>>get("stored").orElse(new Outbox(Map.of(), phase));
        return checkpoint
                .without("stored")
                .with("outbox", phase == Receipt.Phase.UNDELIVERED ? outbox : outbox.withPhase(phase));
    }

    private static OldRecord writeCheckpoint(OldRecord checkpoint) {
        return checkpoint.without("outbox").with("stored", Optional.of(checkpoint.<Outbox>get("outbox")));
    }
}
