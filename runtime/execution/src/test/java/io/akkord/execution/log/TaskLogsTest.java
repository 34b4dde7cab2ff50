package io.akkord.execution.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.internal.WorkerEnvironment;
import io.akkord.core.admin.WorkerActivity;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TaskLogsTest {
    private final TaskLogs logs = new TaskLogs();

    private static TaskLogs.Source task(int number) {
        return new TaskLogs.Source("g", 1, number);
    }

    private List<String> lines(long life, int task) {
        return logs.read(new WorkerActivity.Query("g", life, task, true), "n").stream()
                .map(WorkerActivity.LogLine::text)
                .toList();
    }

    @Test
    void onlyWhatTheThreadOfATaskPrintsIsKeptAndEverythingArrives() {
        ByteArrayOutputStream console = new ByteArrayOutputStream();
        PrintStream out = TaskOutput.copying(new PrintStream(console, true, TaskOutput.CHARSET));
        TaskOutput.copyTo(
                        WorkerEnvironment.current().bind(),
                        (bytes, from, length) -> logs.write(task(0), 1, ByteBuffer.wrap(bytes, from, length)))
                .run(() -> {
                    out.print("a");
                    out.print("b\r\nc");
                });
        out.print("d");
        logs.writeLines(task(0), 1, "failed");
        assertThat(lines(1, 0)).containsExactly("ab", "c", "failed");
        assertThat(lines(2, 0)).as("a later graph of the same name").isEmpty();
        assertThat(console.toString(TaskOutput.CHARSET)).isEqualTo("ab\r\ncd");
    }

    @Test
    void aTaskThatPrintsMuchLosesOnlyItsOwnOldestLines() {
        logs.writeLines(task(0), 1, "rare");
        IntStream.range(0, 3_000).forEach(line -> logs.writeLines(task(1), 1, line + " x".repeat(1_500)));
        assertThat(lines(1, 0)).containsExactly("rare");
        assertThat(lines(1, 1))
                .hasSize(TaskLogs.LINES_OF_TASK)
                .last()
                .asString()
                .startsWith("2999 x")
                .endsWith("…")
                .hasSize(TaskLogs.LINE_BYTES + 1);
    }

    @Test
    void manyTasksDisplaceTheOldest() {
        int tasks = TaskLogs.TOTAL_BYTES / 100;
        IntStream.rangeClosed(0, tasks).forEach(task -> logs.writeLines(task(task), 1, "done"));
        assertThat(lines(1, 0)).isEmpty();
        assertThat(lines(1, tasks)).containsExactly("done");
    }
}
