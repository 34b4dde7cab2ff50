package io.akkord.legacy.value;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.akkord.api.Operation1;
import io.akkord.api.Operation2;
import io.akkord.api.Portable;
import io.akkord.execution.allow.AllowList;
import io.akkord.execution.value.OldValues.StoredRecord;
import io.akkord.execution.value.ValueCodec;
import io.akkord.legacy.Release;
import io.akkord.legacy.stream.BlockingRestoreCheck;
import io.akkord.legacy.stream.LegacyPrograms;
import io.akkord.stream.StreamFixture;
import io.akkord.stream.StreamOptions;
import io.akkord.stream.StreamStatus;
import io.akkord.stream.file.Folder;
import io.akkord.stream.internal.job.Edge;
import io.akkord.stream.internal.job.Layout;
import io.akkord.stream.internal.job.Settings;
import io.akkord.stream.internal.operator.FixedWindows;
import io.akkord.stream.internal.operator.KeyedOperator;
import io.akkord.stream.internal.operator.PanedWindows;
import io.akkord.stream.internal.outbox.Outbox;
import io.akkord.stream.internal.outbox.StoreTask;
import io.akkord.stream.internal.plan.Rules;
import io.akkord.stream.internal.plan.TimeRules;
import io.akkord.stream.internal.round.Checkpoint;
import io.akkord.stream.internal.state.DeclaredTypes;
import io.akkord.stream.internal.state.Partition;
import io.akkord.stream.internal.store.StateFolder;
import io.akkord.stream.internal.store.StateVersion;
import io.akkord.stream.internal.task.Feeds;
import io.akkord.stream.internal.task.Outputs;
import io.akkord.stream.internal.task.Receipt;
import io.akkord.stream.internal.task.RestoreCheck;
import io.akkord.stream.internal.task.Routing;
import io.akkord.stream.internal.time.Watermark;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class StreamRecordsTest extends StreamFixture {

    private static final ValueCodec CODEC =
            new ValueCodec(AllowList.everything(), StreamRecordsTest.class.getClassLoader());
    private static final ValueCodec OF_04 = CODEC.forGraph(Release.V0_4.conventions());
    private static final Optional<?> EMPTY = Optional.empty();
    private static final StateFolder FOLDER = StateFolder.create("s");

    private static StoredRecord stored(String name, int shape, Object... members) {
        return new StoredRecord("io.akkord.stream." + name, shape, List.of(members));
    }

    private static Object read(StoredRecord stored) {
        return CODEC.decode(OF_04.encode(stored));
    }

    static Stream<Arguments> forms() {
        StateVersion none = StateVersion.EMPTY;
        Outputs outputs = new Outputs("s", "m", List.of(), Map.of());
        return Stream.of(
                arguments(
                        stored("internal.time.Watermark", 0x081ac9b6, 5L, 1, true, 7L),
                        new Watermark(5, 1, true, 7, false)),
                arguments(
                        stored("internal.time.Watermark", 0xf6e34b4a, 5L, 1, true, 7L, Optional.of(true)),
                        new Watermark(5, 1, true, 7, true)),
                arguments(
                        stored("internal.state.Partition", 0xe421ce02, none, 1L, 2L),
                        new Partition(none, 1, 2, 0, Optional.empty())),
                arguments(
                        stored("internal.state.Partition", 0xe0252949, none, 1L, 2L, Optional.of(3L), Optional.of(4L)),
                        new Partition(none, 1, 2, 3, Optional.of(4L))),
                arguments(
                        stored("internal.task.Receipt$Alarm", 0x64508097, List.of(), 9L, Optional.of(true)),
                        new Receipt.Alarm(List.of(), 9, true)),
                arguments(
                        stored("internal.task.Delivery$Feed", 0x0958713a, 1, false, Optional.of(true)),
                        new Feeds.Feed(1, false, true)),
                arguments(
                        stored("internal.task.RestoreCheck", 0xe2e8aaa7, "s-m", List.of(), true, Optional.of(2)),
                        new RestoreCheck("s-m", List.of(), true, 2)),
                arguments(
                        stored(
                                "internal.task.Routing",
                                0xf6b751a5,
                                List.of(),
                                List.of(),
                                2,
                                true,
                                false,
                                0L,
                                Optional.of(true),
                                Optional.of(List.of("id"))),
                        new Routing(List.of(), List.of(), 2, true, false, 0, List.of("id"), LegacyPrograms.TIME_RULES)),
                arguments(
                        stored(
                                "internal.job.Layout$Node",
                                0x76dd5a01,
                                1,
                                "w",
                                "",
                                List.of(),
                                DeclaredTypes.NONE,
                                2,
                                0,
                                Optional.of(60L),
                                EMPTY,
                                Optional.of(8L)),
                        new Layout.Node(
                                1,
                                "w",
                                "",
                                List.of(),
                                DeclaredTypes.NONE,
                                2,
                                0,
                                60,
                                Optional.empty(),
                                Optional.of(8L),
                                Optional.empty())),
                arguments(
                        stored(
                                "internal.outbox.StoreTask",
                                0x48d00d01,
                                FOLDER,
                                stored("internal.task.Delivery$Gather", 0x219a539b, 1, List.of()),
                                stored("internal.task.WriteTask", 0xbffc5685, "s", "m", List.of(), Map.of()),
                                Map.of(),
                                false),
                        new StoreTask(FOLDER, new Feeds(1, List.of()), outputs, Map.of(), false)));
    }

    @ParameterizedTest
    @MethodSource("forms")
    void aStoredFormIsReadAsTodaysAndWrittenBackAlike(StoredRecord stored, Object present) {
        assertThat(read(stored)).isEqualTo(present);
        assertThat(OF_04.encode(present)).isEqualTo(OF_04.encode(stored));
    }

    @Test
    void aStoredFolderGoesOnGuessingTheEncodingOfEachFile(@TempDir Path logs) throws IOException {
        Files.writeString(logs.resolve("a"), "Köln\n", Charset.forName("windows-1252"));
        Files.writeString(logs.resolve("b"), "Plzeň\n", StandardCharsets.UTF_16LE);
        Files.writeString(logs.resolve("c"), "Rīga\n");
        Files.writeString(logs.resolve("d"), "plain\nŁódź\n", Charset.forName("windows-1250"));
        StoredRecord stored = stored("file.Folder", 0xd8531690, logs.toString(), "*", 100L);
        Folder folder = (Folder) read(stored);
        assertThat(folder.skipsUnderscores()).isTrue();
        Kept sink = Kept.fresh();

        StreamStatus end = streams.text(folder)
                .start("s", sink, StreamOptions.DEFAULT.untilEnd().skippingPoison())
                .await();

        assertThat(sink.records()).containsExactlyInAnyOrder("Köln", "Plzeň", "Rīga", "plain");
        assertThat(end.poison()).isEqualTo(1);
        assertThat(OF_04.encode(folder)).isEqualTo(OF_04.encode(stored));
        assertThat(folder).hasToString("Folder[path=" + logs + ", glob=*, batchBytes=100]");
    }

    @Test
    void aRoundWithoutAnOutboxWaitsForItsSinksBeforeItPlans() {
        assertThat(read(stored("internal.task.RestoreCheck", 0xb3401577, "s-m", List.of(), false)))
                .isInstanceOf(BlockingRestoreCheck.class);
    }

    @Test
    void aStoredStreamGoesOnDroppingLateRecordsAndOnlyThatMeaningHasTheStoredForm() {
        Rules rules = new Rules(2, 200, 0, 1, 1, true, false, Optional.empty());
        StoredRecord stored =
                stored("internal.job.Settings", 0xcf55c40b, rules, false, -1L, Settings.Losses.REFUSED, false);
        Settings strict = Settings.of(rules, TimeRules.DEFAULT);

        assertThat(read(stored)).isEqualTo(Settings.of(rules, new TimeRules(TimeRules.Late.DROPPED, true, true, true)));
        assertThat(OF_04.encode(read(stored))).isEqualTo(OF_04.encode(stored));
        assertThat(CODEC.decode(OF_04.encode(strict))).isEqualTo(strict);
    }

    @Test
    void onlyARoundWithAnOutboxSendsSlidingWindowsAsPanes() {
        Operation2<Object, Object, Object> sum = StreamRecordsTest::first;
        Operation1<Object, Object> text = String::valueOf;
        List<Edge> edges = List.of(new Edge.ToOperator(
                List.of(), 1, 0, new FixedWindows(10, 5, Portable.of(sum)), 0, Portable.of(text), Portable.of(text)));

        OldRecord routing =
                new OldRecord("io.akkord.stream.internal.task.Routing", Map.of("edges", edges, "skipped", EMPTY));

        assertThat(operatorOf(routing.with("outbox", EMPTY))).isInstanceOf(FixedWindows.class);
        assertThat(operatorOf(routing.with("outbox", Optional.of(true)))).isInstanceOf(PanedWindows.class);
    }

    public static Object first(Object first, Object second) {
        return first;
    }

    private static KeyedOperator operatorOf(OldRecord routing) {
        OldRecord read = (OldRecord)
                StreamRecords.CHANGES.get(routing.className()).read().apply(routing, OldRecord::new);
        return read.<List<Edge.ToOperator>>get("edges").getFirst().operator();
    }

    @Test
    void thePhaseOfACheckpointIsThatOfItsReceiptUnlessOutputWaits() {
        assertThat(outboxOf(Receipt.Phase.ENDED).phase()).isEqualTo(Receipt.Phase.ENDED);
        assertThat(outboxOf(Receipt.Phase.UNDELIVERED).phase()).isEqualTo(Receipt.Phase.BEHIND);
    }

    private static Outbox outboxOf(Receipt.Phase ofReceipt) {
        StoredRecord outbox = stored("internal.outbox.Outbox", 0xa54a65b1, Map.of(), Receipt.Phase.BEHIND, true);
        Checkpoint.Life life = new Checkpoint.Life("m", 0, FOLDER, List.of());
        return ((Checkpoint) read(stored(
                        "round.Checkpoint",
                        0x0b082b35,
                        life,
                        Layout.NONE,
                        0,
                        Map.of(),
                        Map.of(),
                        Receipt.NONE.withPhase(ofReceipt),
                        Optional.of(outbox))))
                .outbox();
    }
}
