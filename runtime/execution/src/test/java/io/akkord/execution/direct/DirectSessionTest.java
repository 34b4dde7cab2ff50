package io.akkord.execution.direct;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.Blob;
import io.akkord.api.GraphId;
import io.akkord.api.Parts;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.api.TaskFailedException;
import io.akkord.api.internal.scratch.Provisions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class DirectSessionTest {
    @TempDir
    private Path folder;

    private Session session;

    @BeforeEach
    void open() {
        session = new DirectSession(folder, new Provisions.Limits(1 << 24, 2, List.of()), 100_000);
    }

    @AfterEach
    void closingLeavesNothing() {
        session.close();
        assertThat(folder).isEmptyDirectory();
    }

    private long bytesOnDisk() throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(Files::isRegularFile)
                    .mapToLong(file -> file.toFile().length())
                    .sum();
        }
    }

    @Test
    void aWideExchangeThatIsAddedLaterSpillsAndKeepsItsOrder() {
        List<Task<Parts<String>>> writers = IntStream.range(0, 40)
                .mapToObj(writer -> Task.call(() -> Parts.of(IntStream.range(0, 20)
                        .mapToObj(part -> writer + "/" + part + " ".repeat(5000))
                        .toList())))
                .toList();

        List<String> read = session.compute(Parts.flatMap(
                (first, wholes) -> {
                    assertThat(first).hasSize(40);
                    assertThat(bytesOnDisk()).isGreaterThan(1_000_000);
                    return Parts.exchange(wholes, 20)
                            .get(19)
                            .map(texts -> texts.stream().map(String::strip).toList());
                },
                writers));

        assertThat(read)
                .isEqualTo(IntStream.range(0, 40)
                        .mapToObj(writer -> writer + "/19")
                        .toList());
    }

    @Test
    void aBlobIsKeptByItsKeyUntilItsGraphIsDeleted() throws IOException {
        Task<Blob> blob = Task.call(() -> Blob.write(out -> out.write(new byte[50_000])));
        GraphId id = session.submit(
                        "kept", blob.map(same -> same).withKey("blob").map(Blob::size))
                .id();

        assertThat(session.<Boolean>compute(
                        Task.<Blob>of(id, "blob").map(kept -> kept.equals(Blob.of(new byte[50_000])))))
                .isTrue();
        session.delete(id);
        assertThat(bytesOnDisk()).isZero();
    }

    @Test
    void tasksRunSideBySideAndAFailureInterruptsTheOthers() throws InterruptedException {
        CountDownLatch began = new CountDownLatch(1);
        CountDownLatch ended = new CountDownLatch(1);
        Task<Boolean> failing = Task.call(() -> {
            began.await();
            throw new IOException("broken");
        });

        assertThatThrownBy(() -> session.compute(List.of(endless(began::countDown, ended), failing)))
                .isInstanceOf(TaskFailedException.class)
                .hasRootCauseMessage("broken");
        ended.await();
    }

    @Test
    void anInterruptOfTheCallerReachesItsTasks() throws InterruptedException {
        CountDownLatch ended = new CountDownLatch(1);
        Task<Boolean> task = endless(Thread.currentThread()::interrupt, ended);

        assertThatThrownBy(() -> session.compute(task)).hasMessageContaining("interrupted");
        assertThat(Thread.interrupted()).isTrue();
        ended.await();
        assertThat(session.compute(Task.reduce(List.of(Task.literal(1), Task.literal(2)), 2, Integer::sum)))
                .isEqualTo(3);
    }

    private static Task<Boolean> endless(Runnable first, CountDownLatch ended) {
        return Task.call(() -> {
            try {
                first.run();
                return new CountDownLatch(1).await(1, TimeUnit.DAYS);
            } finally {
                ended.countDown();
            }
        });
    }
}
