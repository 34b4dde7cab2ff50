package io.akkord.persistence.manage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.akkord.api.AkkordException;
import io.akkord.api.ClusterUnavailableException;
import io.akkord.api.GraphId;
import io.akkord.api.GraphOptions;
import io.akkord.api.GraphStatus;
import io.akkord.api.Schedule;
import io.akkord.core.graph.GraphSegment;
import io.akkord.core.graph.OperationSpec;
import io.akkord.core.graph.ProgramCode;
import io.akkord.core.graph.SegmentCodec;
import io.akkord.core.message.Completions;
import io.akkord.core.message.ToWorker;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.state.GraphState;
import io.akkord.execution.checkpoint.CodeFiles;
import io.akkord.execution.checkpoint.ResultBytes;
import io.akkord.execution.checkpoint.ResultReader;
import io.akkord.execution.checkpoint.StateFiles;
import io.akkord.execution.checkpoint.StoreLocation;
import io.akkord.persistence.chain.Chain;
import io.akkord.persistence.chain.Damage;
import io.akkord.persistence.replay.GraphJournal;
import io.akkord.persistence.schema.GraphEventSchema;
import io.akkord.persistence.store.JournalEntry;
import io.akkord.persistence.store.JournalStore;
import io.akkord.persistence.store.StoredName;
import io.akkord.persistence.verify.Finding;
import io.akkord.persistence.verify.JournalCheck;
import io.akkord.persistence.verify.StoreCheck;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Phaser;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a running coordinator may do to a backup, played by a store. */
class BackupTest {

    private static final GraphEvent BEGUN = new GraphEvent.EpochStarted(1, "here", 1);
    private static final GraphEvent ENDED = new GraphEvent.GraphCompleted(GraphStatus.State.COMPLETED, "", 2);
    private static final byte[] VALUE = {1, 2, 3};
    private static final long FAR_AHEAD = Long.MAX_VALUE / 2;

    @TempDir
    Path directory;

    private final Map<String, List<JournalEntry>> histories = new TreeMap<>();
    private final List<StoredName> names = new ArrayList<>();
    private final MovingStream stream = new MovingStream();
    private final AtomicInteger clock = new AtomicInteger();
    private boolean isConcurrent;
    private Runnable afterEachEvent = () -> {};
    private Runnable afterEachListing = () -> {};

    private final class Store implements JournalStore {
        @Override
        public void forEachName(Consumer<StoredName> consumer) {
            List.copyOf(names).forEach(consumer);
        }

        private final Set<String> ids = Set.copyOf(histories.keySet());
        private final long listedMillis = clock.get();
        private boolean isListed;
        private final Map<String, Long> ends = new ConcurrentHashMap<>();

        @Override
        public Set<String> persistenceIds() {
            if (!isListed) {
                isListed = true;
                afterEachListing.run();
            }
            return ids;
        }

        @Override
        public long highestSequenceNumber(String id) {
            return ends.computeIfAbsent(
                    id,
                    first -> histories.getOrDefault(id, List.of()).stream()
                            .mapToLong(JournalEntry::sequenceNumber)
                            .max()
                            .orElse(0));
        }

        @Override
        public void forEach(String id, Consumer<JournalEntry> consumer) {
            long last = highestSequenceNumber(id);
            histories.getOrDefault(id, List.of()).stream()
                    .takeWhile(entry -> entry.sequenceNumber() <= last)
                    .forEach(consumer.andThen(entry -> afterEachEvent.run()));
        }

        @Override
        public void refresh(String id) {
            ends.remove(id);
        }

        @Override
        public Optional<String> logDamage() {
            return Optional.empty();
        }

        @Override
        public boolean isThreadSafe() {
            return isConcurrent;
        }

        @Override
        public Optional<Long> listedMillis() {
            return Optional.of(listedMillis);
        }

        @Override
        public void close() {}
    }

    /** Each round writes a state file of several parts, and deletes the previous file and the round before the last. */
    private final class MovingStream implements BackupSource {
        final byte[] content = new byte[2 * StateFiles.PART_BYTES];
        int round = 1;
        int movesLeft;
        int takeovers;

        void move() {
            try {
                Files.deleteIfExists(file());
                histories.remove("graph|" + id(round - 1));
                write(id(round), BEGUN, stored(0), ENDED);
                write(id(++round), BEGUN);
                new Random(round).nextBytes(content);
                Files.createDirectories(file().getParent());
                Files.write(file(), content);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        Path file() {
            return directory.resolve("live/.state/s.1/" + round + ".sst");
        }

        String id(int number) {
            return "stream.s.%010d".formatted(number);
        }

        @Override
        public List<GraphStatus> rounds(String name) {
            return !histories.containsKey("graph|" + id(round))
                    ? List.of()
                    : List.of(status(round - 1, GraphStatus.State.COMPLETED), status(round, GraphStatus.State.RUNNING));
        }

        GraphStatus status(int number, GraphStatus.State state) {
            return new GraphStatus(new GraphId(id(number)), state, 1, 0, 0, 0, 0, 0, 1, 1, Optional.empty());
        }

        @Override
        public long stateBytes(List<GraphStatus> rounds) {
            return rounds.isEmpty() ? 0 : content.length;
        }

        @Override
        public String revision(List<GraphStatus> rounds) {
            return rounds.size() + " " + takeovers;
        }

        @Override
        public List<String> stateFiles(String name) {
            return assertDoesNotThrow(() -> liveState().of(name));
        }

        @Override
        public Optional<byte[]> stateFilePart(String file, long offset) {
            if (offset > 0 && movesLeft-- > 0) {
                move();
            }
            return assertDoesNotThrow(() -> liveState().read(file, offset));
        }

        @Override
        public Optional<Integer> read(GraphId graph, int task, ResultReader<Integer> reader) {
            return give(VALUE, reader);
        }

        @Override
        public Optional<byte[]> codePart(String hash, long offset) {
            return assertDoesNotThrow(() -> new CodeFiles(liveState().checkpoints()).read(hash, offset));
        }
    }

    private static Optional<Integer> give(byte[] result, ResultReader<Integer> reader) {
        try {
            return Optional.of(reader.read(new ByteArrayInputStream(result), result.length));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private StateFiles liveState() {
        return new StateFiles(StoreLocation.of(directory.resolve("live")));
    }

    private void write(String graph, GraphEvent... events) {
        Chain chain = new Chain("graph|" + graph, null);
        chain.endReplay(0);
        List<JournalEntry> entries = new ArrayList<>();
        for (GraphEvent event : events) {
            entries.add(JournalEntry.of(entries.size() + 1, chain.append(GraphEventSchema.INSTANCE.encode(event)), 1));
        }
        histories.put("graph|" + graph, entries);
    }

    private static GraphEvent stored(int task) {
        int[] one = {1};
        return new GraphEvent.TasksCompleted(
                new int[1],
                new Completions(
                        new int[] {task},
                        one,
                        new long[1],
                        one,
                        one,
                        new long[1],
                        new int[] {ResultBytes.of(VALUE).digest()},
                        new byte[] {Completions.CHECKPOINT},
                        new int[1],
                        new byte[0]));
    }

    private Backup.Report take(Backup.ResultSource results) {
        return Backup.take(
                () -> GraphJournal.of(new Store()), Optional.of(results), stream, directory.resolve("backup"));
    }

    private Set<String> copied() {
        try (GraphJournal journal = GraphJournal.open(directory.resolve("backup/journal"))) {
            return journal.persistenceIds();
        }
    }

    @Test
    void aGraphThatBeginsMeanwhileIsTakenAndOneThatIsDeletedMeanwhileIsNot() {
        write("old", BEGUN, stored(0), ENDED);

        Backup.Report report = take((graph, task, reader) -> {
            write("old", BEGUN, ENDED, new GraphEvent.GraphPruned(3, 1, 3));
            write("new", BEGUN);
            return Optional.empty();
        });

        assertThat(report)
                .isEqualTo(new Backup.Report(
                        1, 1, 1, 0, List.of(), Map.of(), List.of(), 0, Map.of(), 0, List.of(), List.of()));
        assertThat(copied()).containsExactlyInAnyOrder("graph|new", "catalogue");
    }

    @Test
    void whatIsDamagedOrNotTheRecordedResultIsLeftOutAndNamed() {
        write("damaged", BEGUN, ENDED);
        histories.get("graph|damaged").get(1).payload()[12] ^= 1;
        write("g", BEGUN, stored(0), stored(1), ENDED);

        Backup.Report report = take((graph, task, reader) -> give(task == 0 ? VALUE : new byte[] {9}, reader));

        assertThat(report.damaged()).extracting(Damage::persistenceId).containsExactly("graph|damaged");
        assertThat(report.missing()).containsExactly("task 1 of graph g");
        assertThat(copied()).containsExactlyInAnyOrder("graph|g", "catalogue");
        assertThat(directory.resolve("backup/checkpoints/g").toFile().list()).containsExactly("0.result");
    }

    @Test
    void aHistoryThatWasCompactedSeveralTimesIsCopiedAndVerified() {
        write("g", BEGUN, restated(2, 1), restated(3, 2), restated(4, 3));

        assertThat(take(stream).unread()).isEmpty();
        assertThat(copied()).contains("graph|g");
        assertThat(damage()).isEmpty();
    }

    /** The index is never 0, because the carried results come first. */
    private static GraphEvent restated(long number, long epoch) {
        GraphState state = new GraphState();
        state.apply(new GraphEvent.EpochStarted(epoch, "here", 1));
        return new GraphEvent.GraphRestated(number, 1, state.toSnapshot(), true);
    }

    @Test
    void graphsAndStreamsWhoseEventsMakeNoSenseAreNamedAndTheOthersAreCopiedAndVerified() {
        GraphEvent nonsense = new GraphEvent.GraphRestated(2, 1, VALUE, true);
        stream.move();
        write(stream.id(2), BEGUN, nonsense);
        write("bad", BEGUN, nonsense);
        write("whole", BEGUN, stored(0), ENDED);

        Backup.Report report = take(stream);
        assertThat(report.unread()).containsOnlyKeys("graph|bad");
        assertThat(report.brokenStreams()).containsOnlyKeys("s");
        assertThat(copied()).containsExactlyInAnyOrder("graph|whole", "catalogue");
        assertThat(damage()).anyMatch(problem -> problem.contains("graph|bad could not be copied"));

        List<Finding> findings = new ArrayList<>();
        new StoreCheck(StoreLocation.of(directory.resolve("backup/checkpoints")), bytes -> null)
                .run(() -> GraphJournal.of(new Store()), id -> true, findings::add);
        assertThat(findings)
                .contains(new Finding.Checkpoint("whole", 0, Optional.empty()))
                .anyMatch(each -> each instanceof Finding.Support bad
                        && bad.name().equals("bad")
                        && bad.problem().isPresent());
    }

    @Test
    void aGraphThatTheCoordinatorCannotServeIsTriedAgainAndIsNotCalledDamaged() {
        write("never", BEGUN, stored(0), ENDED);
        write("later", BEGUN, stored(0), ENDED);
        Set<GraphId> asked = ConcurrentHashMap.newKeySet();

        Backup.Report report = take((graph, task, reader) -> {
            if (asked.add(graph) || graph.value().equals("never")) {
                throw new AkkordException("timed out");
            }
            return give(VALUE, reader);
        });

        assertThat(report.unread()).isEqualTo(Map.of("graph|never", "timed out"));
        assertThat(report.damaged()).isEmpty();
        assertThat(copied()).containsExactlyInAnyOrder("graph|later", "catalogue");
    }

    @Test
    void aGraphThatIsDeletedAfterAFailedTryIsNotReportedAsLeftOut() {
        write("brief", BEGUN, stored(0), ENDED);

        Backup.Report report = take((graph, task, reader) -> {
            histories.remove("graph|brief");
            throw new AkkordException("timed out");
        });

        assertThat(report.unread()).isEmpty();
        assertThat(copied()).containsExactly("catalogue");
    }

    @Test
    void graphsAreCopiedAtTheSameTime() {
        isConcurrent = true;
        List.of("a", "b").forEach(graph -> write(graph, BEGUN, stored(0), ENDED));
        Phaser both = new Phaser(2);

        Backup.Report report = take((graph, task, reader) -> {
            assertThatNoException()
                    .isThrownBy(() -> both.awaitAdvanceInterruptibly(both.arrive(), 1, TimeUnit.MINUTES));
            return give(VALUE, reader);
        });

        assertThat(report.results()).isEqualTo(2);
    }

    /** Whenever an event is read, three graphs take turns to record one that follows from the last. */
    private void recordInTurns(int turns) {
        List<String> graphs = List.of("b", "c", "a");
        Map<String, List<GraphEvent>> events = new TreeMap<>();
        Random random = new Random(turns);
        Runnable turn = () -> {
            for (int steps = random.nextInt(4); steps >= 0 && clock.get() < turns; steps--) {
                String graph = graphs.get(clock.get() % graphs.size());
                List<GraphEvent> own = events.computeIfAbsent(graph, first -> new ArrayList<>());
                own.add(own.isEmpty() ? BEGUN : stored(own.size()));
                List<JournalEntry> former = histories.getOrDefault("graph|" + graph, List.of());
                write(graph, own.toArray(GraphEvent[]::new));
                List<JournalEntry> entries = new ArrayList<>(former);
                entries.add(JournalEntry.of(
                        own.size(),
                        histories.get("graph|" + graph).get(former.size()).record(),
                        clock.incrementAndGet()));
                histories.put("graph|" + graph, entries);
            }
        };
        turn.run();
        afterEachEvent = turn;
    }

    private List<Long> copiedTimes() {
        List<Long> times = new ArrayList<>();
        try (GraphJournal journal = GraphJournal.open(directory.resolve("backup/journal"))) {
            List.of("a", "b", "c")
                    .forEach(graph -> journal.forEachStored("graph|" + graph, each -> times.add(each.wallMillis())));
        }
        return times.stream().sorted().toList();
    }

    @ParameterizedTest
    @ValueSource(ints = {20, 50, 200, 500})
    void noCopyHasAnEventWhoseCauseInAnotherGraphIsMissing(int turns) {
        recordInTurns(turns);

        Backup.Report report = take((graph, task, reader) -> give(VALUE, reader));

        assertThat(report.unaligned()).isEmpty();
        assertThat(copiedTimes())
                .isEqualTo(LongStream.rangeClosed(1, report.events()).boxed().toList());
        assertThat(damage()).isEmpty();
    }

    @Test
    void aGraphThatHasDeletedAResultOfTheChosenMomentMovesTheBackupToALaterOne() {
        write("a", BEGUN);
        write("b", BEGUN, stored(0));
        Backup.Report report = take((graph, task, reader) -> {
            if (graph.value().equals("a")) {
                return Optional.empty();
            }
            write(
                    "a",
                    BEGUN,
                    stored(0),
                    new GraphEvent.ResultsMissing(ToWorker.FROM_CHECKPOINT, new int[1], new int[1]));
            write("c", BEGUN);
            postpone("a", 5);
            postpone("c", 4);
            return give(VALUE, reader);
        });

        assertThat(report.missing()).isEmpty();
        assertThat(report.unaligned()).isEmpty();
        assertThat(copiedTimes()).containsExactly(1L, 1L, 1L, 1L, 4L, 5L);
    }

    /** Changes the time of a graph's last event. */
    private void postpone(String graph, long millis) {
        List<JournalEntry> entries = histories.get("graph|" + graph);
        entries.add(JournalEntry.of(
                entries.size(), entries.remove(entries.size() - 1).record(), millis));
    }

    @Test
    void graphsThatAlwaysOutrunTheCopyAreNamedByTheBackupAndByItsVerification() {
        write("brief-0", BEGUN);
        afterEachListing = () -> {
            histories.remove("graph|brief-" + clock.get());
            write("brief-" + clock.incrementAndGet(), BEGUN);
        };

        Backup.Report report = take(stream);

        assertThat(report.unaligned()).isNotEmpty().allMatch(id -> id.startsWith("graph|brief-"));
        assertThat(findings()).contains(new Finding.Unaligned(report.unaligned()));
        assertThat(damage()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void retentionThatPrunesAllTheTimeDoesNotDisturbTheMoment(boolean leavesTombstones) {
        IntStream.range(0, 100).forEach(number -> write("old-" + number, BEGUN, ENDED));
        afterEachListing = () -> {
            String graph = "old-" + clock.getAndIncrement();
            write(graph, BEGUN, ENDED, new GraphEvent.GraphPruned(3, 1, 3));
            postpone(graph, clock.get());
            histories.get("graph|" + graph).subList(0, 2).clear();
            if (!leavesTombstones) {
                histories.remove("graph|" + graph);
            }
        };

        Backup.Report report = take(stream);

        assertThat(report.unaligned()).isEmpty();
        assertThat(report.graphs()).as("those that the last listing has shown").isEqualTo(100 - clock.get() + 1);
        assertThat(damage()).isEmpty();
    }

    @Test
    void aHistoryThatIsCompactedBeforeEveryMomentIsCutAfterItsRestatedState() {
        List<GraphEvent> events = new ArrayList<>(List.of(BEGUN));
        Runnable compact = () -> {
            events.add(new GraphEvent.RunBegan(events.size() + 1, 1, 1));
            events.add(new GraphEvent.EpochStarted(events.size(), "here", 1));
            write("g", events.toArray(GraphEvent[]::new));
            postpone("g", clock.incrementAndGet() + 1);
            histories.get("graph|g").subList(0, events.size() - 2).clear();
        };
        compact.run();
        afterEachListing = compact;

        Backup.Report report = take(stream);

        assertThat(report.unaligned()).isEmpty();
        assertThat(report.events()).isOne();
    }

    @Test
    void anEventFromAClockThatWasFarAheadDoesNotBecomeTheMoment() {
        write("future", BEGUN, ENDED);
        postpone("future", FAR_AHEAD);
        recordInTurns(500);

        Backup.Report report = take((graph, task, reader) -> give(VALUE, reader));

        assertThat(report.unaligned()).isEmpty();
        assertThat(report.graphs() - report.unfinished()).isOne();
        assertThat(copiedTimes())
                .isEqualTo(
                        LongStream.rangeClosed(1, report.events() - 2).boxed().toList());
    }

    @Test
    void aGraphThatKeepsRecordingWithAClockFarAheadIsNamed() {
        List<GraphEvent> events = new ArrayList<>(List.of(BEGUN));
        afterEachEvent = () -> {
            events.add(new GraphEvent.EpochStarted(events.size() + 1, "here", 1));
            write("g", events.toArray(GraphEvent[]::new));
            postpone("g", FAR_AHEAD);
        };
        afterEachEvent.run();

        assertThat(take(stream).unaligned()).containsExactly("graph|g");
    }

    @Test
    void theNameOfAGraphThatEndedAfterTheMomentIsNotReserved() {
        write("g", BEGUN);
        clock.set(7);
        names.add(new StoredName("pruned-before", 7, VALUE));
        names.add(new StoredName("from-a-wrong-clock", FAR_AHEAD, VALUE));
        afterEachEvent = () -> write("new", BEGUN, stored(0));

        take((graph, task, reader) -> {
            names.add(new StoredName("pruned-meanwhile", 8, VALUE));
            return give(VALUE, reader);
        });

        List<String> kept = new ArrayList<>();
        try (GraphJournal journal = GraphJournal.open(directory.resolve("backup/journal"))) {
            journal.forEachName(name -> kept.add(name.key()));
        }
        assertThat(kept).containsExactlyInAnyOrder("pruned-before", "from-a-wrong-clock");
    }

    @Test
    void aGraphThatCannotBeReadAfterItsFirstCopyKeepsThatCopyAndMakesTheBackupIncomplete() {
        write("g", BEGUN);
        afterEachEvent = () -> write("g", BEGUN, stored(0));

        Backup.Report report = take((graph, task, reader) -> {
            throw new AkkordException("timed out");
        });

        assertThat(report.unread()).containsOnlyKeys("graph|g");
        assertThat(copied()).contains("graph|g");
        assertThat(damage()).singleElement().asString().contains("earlier copy", "timed out");
    }

    /** Acts on the stream while a workflow's result is copied, which is after the stream's first copy. */
    private Backup.Report takeWhile(Runnable workflow) {
        stream.move();
        write("workflow", BEGUN, stored(0));
        return take((graph, task, reader) -> {
            workflow.run();
            return give(VALUE, reader);
        });
    }

    @Test
    void aStreamThatIsDeployedAfterItsCopyIsCopiedAgain() {
        Backup.Report report = takeWhile(() -> {
            stream.takeovers++;
            stream.move();
        });

        assertThat(report.unaligned()).isEmpty();
        assertThat(report.stateBytes()).isEqualTo(stream.content.length);
        assertThat(copied())
                .containsExactlyInAnyOrder(
                        "graph|" + stream.id(2), "graph|" + stream.id(3), "graph|workflow", "catalogue");
        assertThat(directory.resolve("backup/checkpoints").toFile().list())
                .containsExactlyInAnyOrder(".state", stream.id(2), "workflow");
        assertThat(damage()).isEmpty();
    }

    @Test
    void aStreamThatMerelyRunsOnIsCopiedOnce() {
        assertThat(takeWhile(stream::move).unaligned()).isEmpty();
        assertThat(copied()).contains("graph|" + stream.id(1)).doesNotContain("graph|" + stream.id(3));
    }

    @Test
    void aStreamThatIsDeletedAfterItsCopyDoesNotReturnWithTheBackup() {
        Backup.Report report = takeWhile(() -> histories.keySet().removeIf(id -> id.contains("stream")));

        assertThat(report.brokenStreams()).isEmpty();
        assertThat(report.stateBytes()).isZero();
        assertThat(copied()).containsExactlyInAnyOrder("graph|workflow", "catalogue");
    }

    @Test
    void aStreamThatIsDeployedDuringEveryCopyIsNamed() {
        afterEachEvent = () -> stream.takeovers++;

        assertThat(takeWhile(() -> {}).unaligned()).containsExactly("stream s");
    }

    @Test
    void aPatientBackupOutlastsAnOutageThatAlsoFailsAListing() {
        write("g", BEGUN, stored(0), ENDED);
        AtomicInteger listings = new AtomicInteger();

        Backup.Report report = Backup.take(
                () -> {
                    if (listings.incrementAndGet() == 3) {
                        throw new AkkordException("the database is away");
                    }
                    return GraphJournal.of(new Store());
                },
                Optional.of((graph, task, reader) -> {
                    if (listings.get() <= 2) {
                        throw new AkkordException("timed out");
                    }
                    return give(VALUE, reader);
                }),
                BackupSource.onlyHistories(),
                directory.resolve("backup"),
                Duration.ofMinutes(1));

        assertThat(report.unread()).isEmpty();
        assertThat(copied()).containsExactlyInAnyOrder("graph|g", "catalogue");
    }

    @Test
    void aBackupThatBreaksOffLeavesNothing() {
        write("g", BEGUN, ENDED);
        afterEachEvent = () -> {
            throw new ClusterUnavailableException("no coordinator answered");
        };

        assertThatThrownBy(() -> take((graph, task, reader) -> Optional.empty()))
                .isInstanceOf(ClusterUnavailableException.class);
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void aStreamThatDeletesWhatIsBeingCopiedIsTakenAtALaterRound() {
        stream.move();
        stream.movesLeft = 2;

        assertThat(take(stream).brokenStreams()).isEmpty();

        Path checkpoints = directory.resolve("backup/checkpoints");
        assertThat(copied()).containsExactlyInAnyOrder("graph|" + stream.id(3), "graph|" + stream.id(4), "catalogue");
        assertThat(checkpoints.toFile().list()).containsExactlyInAnyOrder(".state", stream.id(3));
        assertThat(checkpoints.resolve(".state/s.1").toFile().list()).containsExactly("4.sst");
        assertThat(checkpoints.resolve(".state/s.1/4.sst")).hasBinaryContent(stream.content);
    }

    @Test
    void aStreamThatAlwaysOutrunsTheCopyIsLeftOutAndNamed() {
        stream.move();
        stream.movesLeft = Integer.MAX_VALUE;

        assertThat(take(stream).brokenStreams().get("s")).contains("pause it");
        assertThat(damage()).singleElement().asString().contains("stream s is incomplete");
        assertThat(copied()).noneMatch(id -> id.contains("stream"));
    }

    @Test
    void nothingButStateCanBeReadAsState() {
        for (String name : List.of("../g/0.result", "s.1/..", "s.1/a/b", "/s.1/a")) {
            assertThatThrownBy(() -> liveState().read(name, 0)).isInstanceOf(IllegalArgumentException.class);
        }
    }

    @Test
    void aStateFileThatTheBackupHasLostOrThatHasChangedIsDamage() throws IOException {
        stream.move();
        take(stream);
        assertThat(damage()).isEmpty();
        Path file = directory.resolve("backup/checkpoints/.state/s.1/2.sst");
        Files.write(file, new byte[stream.content.length]);
        assertThat(damage()).containsExactly(".state/s.1/2.sst is damaged");
        Files.delete(file);
        assertThat(damage()).containsExactly(".state/s.1/2.sst is missing");
    }

    @Test
    void theCodeOfEveryGraphThatCanGoOnIsCopiedAndVerified() throws Exception {
        String jar = send("x".repeat(2 * StateFiles.PART_BYTES));
        String failed = send(jar + "\n" + send("failed"));
        String replacement = send(jar + "\n" + send("replacement"));
        String scheduled = send(jar);
        String unneeded = send(send("unneeded"));
        submit("failed", failed, new GraphEvent.GraphCompleted(GraphStatus.State.FAILED, "", 2));
        submit("replaced", unneeded, new GraphEvent.CodeReplaced(replacement, "ada", 2));
        submit(
                "schedule",
                "",
                new GraphEvent.ScheduleSet(new Schedule("@daily", ZoneOffset.UTC), segment(scheduled), 2));
        submit("completed", unneeded, ENDED);

        assertThat(take(stream).programs()).isEqualTo(3);

        Path code = directory.resolve("backup/checkpoints/.code");
        assertThat(code.toFile().list())
                .containsExactlyInAnyOrder(jar, failed, replacement, scheduled, send("failed"), send("replacement"));
        assertThat(damage()).isEmpty();
        Files.writeString(code.resolve(jar), "other bytes");
        assertThat(damage()).hasSize(3).containsOnly(".code/" + jar + " is damaged");
    }

    @Test
    void codeThatTheClusterDoesNotHaveIntactIsNamed() throws Exception {
        String jar = send("jar");
        submit("g", send(jar), BEGUN);
        Files.writeString(directory.resolve("live/.code/" + jar), "other bytes");

        assertThat(take(stream).missingCode()).containsExactly("graph g: .code/" + jar + " is missing");
        assertThat(damage()).hasSize(1);
        assertThat(stream.codePart("../.code/" + jar, 0)).isEmpty();
    }

    private String send(String content) throws Exception {
        String hash = HexFormat.of()
                .formatHex(MessageDigest.getInstance("SHA-256").digest(content.getBytes(StandardCharsets.UTF_8)));
        Files.writeString(
                Files.createDirectories(directory.resolve("live/.code")).resolve(hash), content);
        return hash;
    }

    private void submit(String graph, String program, GraphEvent last) {
        write(
                graph,
                BEGUN,
                new GraphEvent.GraphPart(0, 0, segment(program)),
                new GraphEvent.GraphSubmitted(1, 0, GraphOptions.DEFAULT, false, 1, 0),
                last);
    }

    private static byte[] segment(String program) {
        int[] none = {};
        OperationSpec first = OperationSpec.GATHERING.withProgram(new ProgramCode(program, "", List.of()));
        return SegmentCodec.encode(new GraphSegment(
                0,
                new int[1],
                none,
                none,
                0,
                List.of(first),
                none,
                0,
                List.of(),
                new int[1],
                new byte[0],
                none,
                List.of(),
                none,
                List.of(),
                none,
                none));
    }

    private List<String> damage() {
        return findings().stream()
                .flatMap(each -> each instanceof Finding.Support support ? support.problem().stream() : Stream.empty())
                .toList();
    }

    private List<Finding> findings() {
        List<Finding> findings = new ArrayList<>();
        Path backup = directory.resolve("backup");
        JournalCheck.run(
                backup.resolve("journal"),
                backup.resolve("snapshots"),
                StoreLocation.of(backup.resolve("checkpoints")),
                id -> true,
                findings::add);
        return findings;
    }
}
