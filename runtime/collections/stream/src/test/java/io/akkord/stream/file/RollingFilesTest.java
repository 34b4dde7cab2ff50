package io.akkord.stream.file;

import static java.time.temporal.ChronoUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.Session;
import io.akkord.execution.inline.InlineCluster;
import io.akkord.execution.inline.InlineCodecs;
import io.akkord.execution.inline.InlineSession;
import io.akkord.execution.loop.EventLoop;
import io.akkord.formats.json.JsonText;
import io.akkord.storage.Storage;
import io.akkord.storage.StoredFile;
import io.akkord.stream.StreamOptions;
import io.akkord.stream.Streams;
import io.akkord.stream.connect.BatchId;
import io.akkord.stream.connect.StatefulSink;
import io.akkord.stream.connect.StatefulSink.Context;
import io.akkord.stream.connect.StatefulSink.State;
import io.akkord.stream.table.ParquetFiles;
import io.akkord.stream.value.StreamException;
import io.akkord.table.Tables;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.sql.DriverManager;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RollingFilesTest {

    public record Sale(String shop, long second) {}

    public record Renamed(String store) {}

    private static final Duration HOUR = Duration.ofHours(1);

    @TempDir
    Path directory;

    private final Session session = new InlineSession(new InlineCluster(
            EventLoop.inVirtualTime(Instant.parse("2020-01-01T00:00:00Z")),
            getClass().getClassLoader(),
            InlineCodecs.NONE,
            false));
    private State state = new State("", Optional.empty(), Optional.empty());

    @AfterEach
    void closeSession() {
        session.close();
    }

    /** The second is the batch's number, its time and its watermark. */
    private <T> void write(StatefulSink<T> sink, long second, List<? extends T> records) throws Exception {
        Instant time = Instant.ofEpochSecond(second);
        state = sink.write(
                new Context(new BatchId("s", second), time, Optional.of(time), false, state.memo()), records);
    }

    private RollingFiles<Object> json(long bytes) {
        return JsonFiles.in(directory.toString()).rolling(bytes, HOUR);
    }

    private List<String> contents() throws IOException {
        List<String> contents = new ArrayList<>();
        for (StoredFile file : Storage.unguarded().list(directory.toString())) {
            contents.add(Files.readString(Path.of(file.url())));
        }
        return contents;
    }

    @Test
    void filesRollBySizeAndByTimeAndAreHiddenUntilThen() throws Exception {
        write(json(6), 0, List.of(1, 2));
        assertThat(contents()).isEmpty();
        write(json(6), 1, List.of(3, 4));
        write(json(6), 3600, List.of());
        assertThat(contents()).containsExactly("1\n2\n3\n");
        assertThat(state.flushAt()).contains(Instant.ofEpochSecond(3601));
        write(json(6), 3601, List.of());
        assertThat(contents()).containsExactly("1\n2\n3\n", "4\n");
        assertThat(state.flushAt()).isEmpty();
    }

    @Test
    void aTimePartitionIsPublishedAndMarkedWhenTheWatermarkPassesIt() throws Exception {
        RollingFiles<Sale> sink = ParquetFiles.in(directory.toString(), Sale.class)
                .rolling(1 << 20, HOUR)
                .partitionedByTime(sale -> Instant.ofEpochSecond(sale.second()), MINUTES)
                .partitionedBy("place", Sale::shop);
        List<Sale> sales = Stream.of("../ä b+%*", "NULL", "a.crc", "")
                .map(shop -> new Sale(shop, 59))
                .toList();
        write(sink, 58, sales);
        write(sink, 59, List.of(new Sale("later", 60)));
        assertThat(contents()).isEmpty();
        assertThat(state.awaitedWatermark()).contains(Instant.ofEpochSecond(60));
        write(sink, 60, List.of());

        assertThat(directory.resolve("dt=1970-01-01/hour=00/minute=00/_SUCCESS"))
                .isEmptyFile();
        assertThat(directory.resolve("dt=1970-01-01/hour=00/minute=01")).doesNotExist();
        assertThat(Tables.in(session)
                        .parquet(directory.toString())
                        .select("place")
                        .toBag(String.class)
                        .toList())
                .containsExactlyInAnyOrderElementsOf(
                        sales.stream().map(Sale::shop).toList());
        try (var duckDb = DriverManager.getConnection("jdbc:duckdb:");
                var rows = duckDb.createStatement()
                        .executeQuery(
                                "select count(*), count_if(place = shop) from '" + directory + "/**/*.parquet'")) {
            rows.next();
            assertThat(List.of(rows.getInt(1), rows.getInt(2))).containsExactly(4, 4);
        }
    }

    @Test
    void pendingRowsKeepTheirColumnsWhenTheRecordChanges() throws Exception {
        write(ParquetFiles.in(directory.toString(), Sale.class).rolling(1000, HOUR), 0, List.of(new Sale("a", 1)));
        write(ParquetFiles.in(directory.toString(), Renamed.class).rolling(1000, HOUR), 1, List.of(new Renamed("b")));
        assertThat(Tables.in(session)
                        .parquet(directory.toString())
                        .toBag(Sale.class)
                        .toList())
                .containsExactly(new Sale("a", 1));

        write(ParquetFiles.in(directory.toString(), Renamed.class).rolling(1000, HOUR), 3601, List.of());
        List<StoredFile> files = Storage.unguarded().list(directory.toString());
        assertThat(files).hasSize(2);
        assertThat(Tables.in(session).parquet(files.get(1).url()).toList(Renamed.class))
                .containsExactly(new Renamed("b"));
    }

    @Test
    void aBatchIsWrittenOnceWhicheverKindOfWriterRepeatsIt() throws Exception {
        JsonFiles.in(directory.toString()).write(new BatchId("s", 0), List.of(0));
        for (int batch : List.of(0, 1, 2, 1)) {
            json(100).write(new BatchId("s", batch), List.of(batch));
        }
        write(json(1), 2, List.of(2));
        assertThat(contents()).containsExactly("0\n", "1\n", "2\n");
    }

    @Test
    void nightlyRunsPublishAllButMarkOnlyWhatTheWatermarkHasPassed(@TempDir Path input) throws Exception {
        RollingFiles<Sale> sink =
                json(1000).partitionedByTime((Sale sale) -> Instant.ofEpochSecond(sale.second()), MINUTES);
        var sales = Streams.in(session)
                .json(Folder.of(input.toString()), Sale.class, sale -> Instant.ofEpochSecond(sale.second()));
        for (int night = 0; night < 2; night++) {
            Path file = Files.write(input.resolve("night" + night), JsonText.of(new Sale("a", 90 * night)));
            Files.setLastModifiedTime(file, FileTime.from(Instant.EPOCH.plus(Duration.ofDays(night))));
            sales.start("sales", sink, StreamOptions.DEFAULT.availableNow()).await();
            assertThat(contents()).hasSize(night + 1);
        }
        assertThat(directory.resolve("dt=1970-01-01/hour=00/minute=00/_SUCCESS"))
                .exists();
        Path last = directory.resolve("dt=1970-01-01/hour=00/minute=01/_SUCCESS");
        assertThat(last).doesNotExist();
        sales.start("sales", sink, StreamOptions.DEFAULT.untilEnd()).await();
        assertThat(last).exists();
    }

    @Test
    void pendingRecordsThatWereDeletedFailTheStream() throws Exception {
        write(json(100), 0, List.of(1));
        write(json(100), 1, List.of(2));
        Files.delete(directory.resolve(".akkord-pending/s/000000000001.pending"));
        assertThatThrownBy(() -> write(json(100), 3600, List.of()))
                .isInstanceOf(StreamException.class)
                .hasMessageContaining("is gone");
    }
}
