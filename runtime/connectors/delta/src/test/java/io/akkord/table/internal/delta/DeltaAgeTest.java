package io.akkord.table.internal.delta;

import static io.akkord.table.internal.delta.files.LogListing.prefix;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.storage.Storage;
import io.akkord.storage.internal.testkit.MockS3;
import io.akkord.table.DeltaTable;
import io.akkord.table.format.TableVersion;
import io.delta.kernel.internal.deletionvectors.Base85Codec;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What an old table costs, and what expires in it. */
class DeltaAgeTest extends WithDeltaTable {
    private static final String PLAIN = "{'protocol':{'minReaderVersion':1,'minWriterVersion':2}}";
    private static final String EVERY_OTHER = "'delta.checkpointInterval':'2'";

    private String url() {
        return folder.toString();
    }

    private void append(String url) {
        tables.sql("SELECT 1 AS n").write().append().delta(url);
    }

    private static String daysAgo(int days) {
        return "{'commitInfo':{'timestamp':"
                + Instant.now().minus(Duration.ofDays(days)).toEpochMilli() + "}}";
    }

    private Path log(String name) {
        return folder.resolve("_delta_log/" + name);
    }

    private List<String> logNames() throws IOException {
        return Storage.unguarded().names(log("").toString()).stream()
                .filter(name -> name.startsWith("0"))
                .map(name -> name.replaceFirst("^0{19}", ""))
                .toList();
    }

    /** Makes a table whose checkpoints all list one row, and whose commits change nothing. */
    private String aged(MockS3 bucket, int commits, int lastCheckpoint) throws Exception {
        if (Files.notExists(log(""))) {
            commit(PLAIN, metadata("", field("n", "long", 0)), add("a.parquet", "SELECT 1::BIGINT AS n", ""));
            for (int version = 1; version < 10; version++) {
                commit(daysAgo(0));
            }
            tables.sql("SELECT 1 AS n WHERE false").write().append().delta(url());
        }
        String table = "t" + commits;
        byte[] checkpoint = Files.readAllBytes(log(prefix(10) + ".checkpoint.parquet"));
        byte[] commit = daysAgo(0).replace('\'', '"').getBytes(UTF_8);
        bucket.put(table + "/a.parquet", Files.readAllBytes(folder.resolve("a.parquet")));
        for (int version = 0; version < commits; version++) {
            String name = table + "/_delta_log/" + prefix(version);
            bucket.put(name + ".json", commit);
            if (version <= lastCheckpoint && (lastCheckpoint - version) % 10 == 0) {
                bucket.put(name + ".checkpoint.parquet", checkpoint);
            }
        }
        bucket.put(table + "/_delta_log/_last_checkpoint", ("{\"version\":" + lastCheckpoint + "}").getBytes(UTF_8));
        return MockS3.BUCKET + "/" + table;
    }

    @Test
    void readsAndAppendsTakeAsManyRequestsAfter60000CommitsAsAfter100() throws Exception {
        try (MockS3 bucket = new MockS3()) {
            List<List<Integer>> counts = new ArrayList<>();
            for (int commits : List.of(100, 60_000)) {
                String table = aged(bucket, commits, commits - 9);
                List<Integer> requests = new ArrayList<>();
                // The second append also writes a checkpoint.
                for (Runnable action : List.<Runnable>of(
                        () -> assertThat(rows(table)).hasSize(1),
                        () -> append(table),
                        () -> append(table),
                        () -> assertThat(rows(table)).hasSize(3))) {
                    bucket.resetCounts();
                    action.run();
                    requests.add(bucket.requests().size());
                }
                assertThat(bucket.keys())
                        .contains("t" + commits + "/_delta_log/" + prefix(commits + 1) + ".checkpoint.parquet");
                counts.add(requests);
            }

            System.out.println("Requests after 100 and 60,000 commits: " + counts);
            assertThat(counts.get(1))
                    .zipSatisfy(counts.get(0), (old, young) -> assertThat(old).isBetween(young - 3, young + 3));
        }
    }

    @Test
    void theLastCheckpointIsOnlyAHint() throws Exception {
        try (MockS3 bucket = new MockS3()) {
            String table = aged(bucket, 1_305, 1_300);
            append(table);
            for (String hint : List.of(
                    "{\"version\":10}",
                    "{\"version\":1095}",
                    "{\"version\":1302}",
                    "{\"version\":9000}",
                    "{\"ver",
                    "")) {
                bucket.put("t1305/_delta_log/_last_checkpoint", hint.getBytes(UTF_8));
                assertThat(rows(table)).as(hint).hasSize(2);
            }
            bucket.put("t1305/_delta_log/_last_checkpoint", "{\"version\":1300}".getBytes(UTF_8));
            for (int version : List.of(5, 1_199, 1_304)) {
                assertThat(tables.delta(table, TableVersion.number(version)).count())
                        .isEqualTo(1);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aCheckpointExpiresTheLogButKeepsEveryVersionOfThePeriod(boolean isEnabled) throws Exception {
        commit(
                PLAIN,
                metadata(EVERY_OTHER + ",'delta.enableExpiredLogCleanup':'" + isEnabled + "'", field("n", "long", 0)),
                daysAgo(0));
        for (int version = 1; version <= 5; version++) {
            append(url());
        }
        for (int version = 0; version <= 3; version++) {
            Path commit = log(prefix(version) + ".json");
            Files.writeString(
                    commit, Files.readString(commit).replaceFirst("\"timestamp\":\\d+", "\"timestamp\":" + version));
        }
        Files.createFile(log(prefix(1) + ".crc"));

        append(url());

        assertThat(logNames()).hasSize(isEnabled ? 8 : 11).startsWith(isEnabled ? "2.checkpoint.parquet" : "0.json");
        assertThat(tables.delta(url(), TableVersion.number(3)).count()).isEqualTo(3);
        assertThat(tables.delta(url()).count()).isEqualTo(6);
    }

    @Test
    void aLogThatWasJustCleanedIsNotListedAgain() throws Exception {
        try (MockS3 bucket = new MockS3()) {
            String table = aged(bucket, 200, 190);
            Storage.unguarded().delete(table + "/_delta_log/" + prefix(0) + ".json");
            List<Long> listings = new ArrayList<>();
            for (int round = 0; round < 2; round++) {
                for (int version = 201; round > 0 && version < 210; version++) {
                    bucket.put("t200/_delta_log/" + prefix(version) + ".json", "{\"commitInfo\":{}}".getBytes(UTF_8));
                }
                bucket.resetCounts();
                append(table);
                listings.add(bucket.requests().stream()
                        .filter(request -> request.key().endsWith("_delta_log/000000000000000000"))
                        .count());
            }

            assertThat(bucket.keys()).contains("t200/_delta_log/" + prefix(210) + ".checkpoint.parquet");
            assertThat(listings).containsExactly(1L, 0L);
        }
    }

    @Test
    void aCommitThatTakesThePlaceOfAnExpiredOneIsNotReportedAsDone() throws Exception {
        try (MockS3 bucket = new MockS3()) {
            String table = aged(bucket, 15, 10);
            AtomicBoolean isFirst = new AtomicBoolean(true);
            bucket.refuse(
                    request -> {
                        if (request.method().equals("PUT")
                                && request.key().endsWith("15.json")
                                && isFirst.getAndSet(false)) {
                            try {
                                Storage.unguarded().delete(table + "/_delta_log/" + prefix(14) + ".json");
                            } catch (IOException e) {
                                throw new UncheckedIOException(e);
                            }
                        }
                        return false;
                    },
                    500,
                    "unused");

            assertThatThrownBy(() -> append(table)).hasMessageContaining("delta.logRetentionDuration");
        }
    }

    @Test
    void onlyTheSidecarsOfExpiredCheckpointsAreDeleted() throws Exception {
        String protocol = PROTOCOL.formatted("v2Checkpoint");
        String metadata = metadata("", field("n", "long", 0));
        commit(protocol, metadata, daysAgo(50));
        commit(daysAgo(40));
        Files.createDirectory(log("_sidecars"));
        for (String name : List.of("used", "unused", "recent")) {
            add("_delta_log/_sidecars/" + name + ".parquet", "SELECT NULL::STRUCT(path VARCHAR) AS \"add\"", "");
            Instant time = Instant.now().minus(Duration.ofDays(name.equals("recent") ? 0 : 40));
            Files.setLastModifiedTime(log("_sidecars/" + name + ".parquet"), FileTime.from(time));
        }
        String sidecar = "{'sidecar':{'path':'used.parquet','sizeInBytes':%d,'modificationTime':1}}"
                .formatted(Files.size(log("_sidecars/used.parquet")));
        Files.writeString(
                log(prefix(1) + ".checkpoint." + UUID.randomUUID() + ".json"),
                String.join("\n", "{'checkpointMetadata':{'version':1}}", protocol, metadata, sidecar)
                        .replace('\'', '"')
                        .replace("`", "\\\""));

        DeltaTable.forPath(tables, url()).vacuum();

        assertThat(log(prefix(0) + ".json")).doesNotExist();
        assertThat(Storage.unguarded().names(log("_sidecars").toString()))
                .containsExactly("recent.parquet", "used.parquet");
    }

    @Test
    void aVacuumDeletesTheDeletionVectorsAndChangeFilesThatHaveExpired() throws Exception {
        List<UUID> ids = List.of(UUID.randomUUID(), UUID.randomUUID(), UUID.randomUUID());
        List<Path> files = new ArrayList<>();
        List<String> vectors = new ArrayList<>();
        byte[] bytes = vector(new long[] {0});
        for (UUID id : ids) {
            files.add(Files.write(
                    Files.createDirectories(folder.resolve("ab")).resolve("deletion_vector_" + id + ".bin"), bytes));
            vectors.add(
                    ",'deletionVector':{'storageType':'u','pathOrInlineDv':'ab%s','offset':1,'sizeInBytes':%d,'cardinality':1}"
                            .formatted(Base85Codec.encodeUUID(id), bytes.length - 9));
        }
        Files.createDirectories(folder.resolve("_change_data/day=1"));
        for (String name : List.of("old", "day=1/recent")) {
            files.add(Files.createFile(folder.resolve("_change_data/" + name + ".parquet")));
        }
        for (Path file : files) {
            Files.setLastModifiedTime(file, FileTime.from(Instant.now().minus(Duration.ofDays(9))));
        }
        Path uncommitted = Files.createFile(folder.resolve("_change_data/uncommitted.parquet"));
        String remove = "{'remove':{'path':'a.parquet','dataChange':true,'deletionTimestamp':%d%s}}";
        String change = "{'cdc':{'path':'_change_data/%s.parquet','partitionValues':{},'size':0,'dataChange':false}}";
        long day = Duration.ofDays(1).toMillis();
        long now = System.currentTimeMillis();
        commit(
                PROTOCOL.formatted("deletionVectors"),
                metadata("", field("n", "long", 0)),
                daysAgo(9),
                add("a.parquet", "FROM range(2) t(n)", vectors.get(0)));
        commit(
                daysAgo(8),
                remove.formatted(now - 8 * day, vectors.get(0)),
                add("a.parquet", "FROM range(2) t(n)", vectors.get(1)),
                change.formatted("old"));
        commit(
                daysAgo(1),
                remove.formatted(now - day, vectors.get(1)),
                add("a.parquet", "FROM range(2) t(n)", vectors.get(2)),
                change.formatted("day=1/recent"));
        DeltaTable table = DeltaTable.forPath(tables, url());

        assertThat(table.vacuum(Duration.ofHours(204))).isZero();
        assertThat(table.vacuum()).isEqualTo(2);
        assertThat(files).map(Files::exists).containsExactly(false, true, true, false, true);
        assertThat(table.forceVacuum(Duration.ZERO)).isEqualTo(2);
        assertThat(files).map(Files::exists).containsExactly(false, false, true, false, false);
        assertThat(uncommitted).exists();
        assertThat(rows(url())).containsExactly("[1]");
    }
}
