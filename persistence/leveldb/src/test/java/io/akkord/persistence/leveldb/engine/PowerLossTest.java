package io.akkord.persistence.leveldb.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.persistence.leveldb.LevelDbEngine;
import io.akkord.persistence.leveldb.file.Manifest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.iq80.leveldb.DB;
import org.iq80.leveldb.DBException;
import org.iq80.leveldb.Options;
import org.iq80.leveldb.WriteBatch;
import org.iq80.leveldb.WriteOptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The power fails at each operation of the disk, across new logs, flushes, compactions and reopenings. Each engine must
 * then find the state after the last acknowledged commit, or after a later write. {@code -Dseed} gives other runs.
 */
class PowerLossTest {

    private static final long SEED = Long.getLong("seed", 1);
    private static final int WRITES = 60;

    /** The states that may be found: from that of the last acknowledged commit to that of the write under way. */
    private record Crash(int step, List<Map<String, String>> allowed) {}

    @TempDir
    Path directory;

    private final Random random = new Random(SEED);
    private final Workload workload = new Workload(random, 30, 200);
    private final Queue<Runnable> background = new ArrayDeque<>();
    private final List<Map<String, String>> allowed = new ArrayList<>(List.of(Map.of()));
    private final Map<Map<String, ByteBuffer>, List<Crash>> crashes = new LinkedHashMap<>();
    private Map<String, String> state = new TreeMap<>();
    private SimulatedDisk disk;
    private int steps;
    private int failures;

    private Path live() {
        return directory.resolve("live");
    }

    private DB open() throws IOException {
        return JavaLevelDb.open(live(), new Options().writeBufferSize(1024), disk, background::add);
    }

    private void crash() {
        Crash crash = new Crash(steps++, List.copyOf(allowed));
        for (Map<String, byte[]> files : List.of(disk.synced(), disk.partly(random), disk.written())) {
            Map<String, ByteBuffer> image = new HashMap<>();
            files.forEach((name, bytes) -> image.put(name, ByteBuffer.wrap(bytes)));
            crashes.computeIfAbsent(image, same -> new ArrayList<>()).add(crash);
        }
    }

    private void write(DB db, boolean isDurable) {
        Map<String, String> next = new TreeMap<>(state);
        WriteBatch batch = workload.fill(db.createWriteBatch(), next);
        allowed.add(next);
        try {
            db.write(batch, new WriteOptions().sync(isDurable));
            state = next;
            if (isDurable) {
                allowed.subList(0, allowed.size() - 1).clear();
            }
        } catch (DBException e) {
            assertThat(e).hasMessageContaining("No space left");
            failures++;
        }
        crash();
        while (!background.isEmpty() && random.nextBoolean()) {
            background.remove().run();
        }
    }

    private void assertEveryCrashIsSurvived() throws IOException {
        System.out.printf("seed %d: %d steps, %d distinct crashes%n", SEED, steps, crashes.size());
        for (Map.Entry<Map<String, ByteBuffer>, List<Crash>> each : crashes.entrySet()) {
            for (LevelDbEngine engine : List.of(LevelDbEngine.JAVA, LevelDbEngine.ofThisMachine())) {
                Map<String, String> found = recover(each.getKey(), engine);
                each.getValue()
                        .forEach(crash -> assertThat(crash.allowed().contains(found))
                                .as("seed %d, step %d, %s engine: no commit is lost", SEED, crash.step(), engine)
                                .isTrue());
            }
        }
    }

    private Map<String, String> recover(Map<String, ByteBuffer> files, LevelDbEngine engine) throws IOException {
        Path copy = Files.createDirectories(directory.resolve("crashed"));
        try (Stream<Path> old = Files.list(copy)) {
            old.forEach(file -> assertThat(file.toFile().delete()).isTrue());
        }
        for (Map.Entry<String, ByteBuffer> file : files.entrySet()) {
            Files.write(copy.resolve(file.getKey()), file.getValue().array());
        }
        try (DB db = engine == LevelDbEngine.JAVA
                ? JavaLevelDb.open(copy, new Options(), new SimulatedDisk(copy), compaction -> {})
                : engine.open(copy, new Options())) {
            return Workload.read(db);
        }
    }

    @Test
    void noAcknowledgedCommitIsLost() throws IOException {
        disk = new SimulatedDisk(live());
        disk.step = this::crash;
        for (int life = 0; life < 3; life++) {
            try (DB db = open()) {
                for (int i = 0; i < WRITES / 3; i++) {
                    write(db, random.nextInt(3) > 0);
                }
            }
            background.clear();
        }

        assertThat(Manifest.of(live()).tables().values()).anyMatch(table -> table.level() > 0);
        assertEveryCrashIsSurvived();
    }

    @Test
    void aDiskThatIsFullAtTimesLosesNothingAndIsUsedAgain() throws IOException {
        disk = new SimulatedDisk(live());
        try (DB db = open()) {
            disk.step = () -> {
                if (random.nextInt(40) == 0) {
                    crash();
                    throw new IOException("No space left on device");
                }
            };
            for (int i = 0; i < 2 * WRITES; i++) {
                write(db, random.nextInt(3) > 0);
                assertThat(Workload.read(db)).as("seed %d", SEED).isEqualTo(state);
            }
            disk.step = () -> {};
            int before = failures;
            write(db, true);
            assertThat(failures).isPositive().isEqualTo(before);
        }

        assertThat(disk.openFiles).isZero();
        assertEveryCrashIsSurvived();
    }
}
