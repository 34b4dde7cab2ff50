package io.akkord.samples.bucket;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.Akkord;
import io.akkord.api.Session;
import io.akkord.formats.json.JsonText;
import io.akkord.storage.Compression;
import io.akkord.storage.Storage;
import io.akkord.storage.internal.testkit.S3Server;
import io.akkord.stream.StreamOptions;
import io.akkord.stream.Streams;
import io.akkord.stream.connect.BatchId;
import io.akkord.stream.connect.StatefulSink;
import io.akkord.stream.file.Folder;
import io.akkord.stream.file.JsonFiles;
import io.akkord.stream.file.RollingFiles;
import io.akkord.stream.table.ParquetFiles;
import io.akkord.table.Tables;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(300)
class BucketStreamsTest {

    public record Visit(String page, Instant time) {}

    private static final Storage STORAGE = Storage.unguarded();

    @Test
    void aStreamReadsObjectsInOrderAndWritesPartitionsToABucket() throws Exception {
        String bucket = S3Server.shared().newFolder();
        List<Visit> visits = IntStream.range(0, 120)
                .mapToObj(i -> new Visit("a b/" + i / 30, Instant.ofEpochSecond(i)))
                .toList();
        // Both objects have rows of one partition, which therefore shows the order in which they were read.
        upload(bucket + "/in/part=9/a.json.gz", visits.subList(0, 45));
        upload(bucket + "/in/part=10/a.json", visits.subList(45, 120));
        RollingFiles<Visit> sink = ParquetFiles.in(bucket + "/out", Visit.class)
                .rolling(1 << 20, Duration.ofHours(1))
                .partitionedByTime(Visit::time, ChronoUnit.MINUTES)
                .partitionedBy("page", Visit::page);

        try (Session session = Akkord.inline()) {
            Streams.in(session)
                    .json(Folder.of(bucket + "/in").withBatchBytes(1024), Visit.class, Visit::time)
                    .start("visits", sink, StreamOptions.DEFAULT.untilEnd())
                    .await();
            assertThat(Tables.in(session)
                            .parquet(bucket + "/out")
                            .select("page", "time")
                            .toBag(Visit.class)
                            .toList())
                    .isEqualTo(visits);
        }
    }

    @Test
    void repeatedBatchesAreHiddenUntilTheirPartitionIsComplete() throws Exception {
        String folder = S3Server.shared().newFolder() + "/out";
        RollingFiles<Long> sink = JsonFiles.in(folder)
                .rolling(1 << 20, Duration.ofHours(1))
                .partitionedByTime((Long second) -> Instant.ofEpochSecond(second), ChronoUnit.MINUTES);
        String memo = "";
        for (long second = 57; second <= 60; second++) {
            assertThat(Folder.of(folder).survey(Map.of(), false)).isEmpty();
            Instant time = Instant.ofEpochSecond(second);
            var context = new StatefulSink.Context(new BatchId("s", second), time, Optional.of(time), false, memo);
            sink.write(context, List.of(second));
            memo = sink.write(context, List.of(second)).memo();
        }

        assertThat(STORAGE.list(folder))
                .map(file -> new String(STORAGE.read(file, 0, 100), UTF_8))
                .containsExactly("57\n58\n59\n");
        assertThat(STORAGE.find(folder + "/dt=1970-01-01/hour=00/minute=00/_SUCCESS"))
                .isPresent();
    }

    @Test
    void aFileWithALeadingUnderscoreThatLooksLikeDataNeedsAChoice() throws Exception {
        String url = S3Server.shared().newFolder();
        for (String name : List.of("jan.json", "_SUCCESS", "_notes.txt", "_temporary/a.json")) {
            STORAGE.write(url + "/" + name, out -> out.write(name.getBytes(UTF_8)));
        }
        Folder folder = Folder.of(url);
        assertThat(folder.survey(Map.of(), true)).hasSize(1);

        STORAGE.write(url + "/2026/_feb.json", out -> out.write('1'));
        assertThatThrownBy(() -> folder.survey(Map.of(), true)).hasMessageContainingAll("_feb.json", "{*,_*}", "[!_]*");
        assertThat(folder.matching("{*,_*}.json").survey(Map.of(), true)).hasSize(2);
        assertThat(folder.matching("[!_]*").survey(Map.of(), true)).hasSize(1);
        assertThat(new Folder(url, "*", 1024, Optional.empty(), true).survey(Map.of(), true))
                .hasSize(1);
    }

    private static void upload(String url, List<Visit> visits) throws IOException {
        STORAGE.write(url, file -> {
            try (OutputStream out = Compression.ofName(url).compress(file)) {
                for (Visit visit : visits) {
                    out.write('\n');
                    out.write(JsonText.of(visit));
                }
            }
        });
    }
}
