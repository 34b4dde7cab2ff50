package io.akkord.execution.log;

import io.akkord.api.internal.Redaction;
import io.akkord.core.admin.WorkerActivity;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The last lines of the tasks of one worker, in bounded memory. A task that prints much loses only its own oldest lines. When the
 * memory is full, the task that has been silent longest loses all. Safe for use by several threads.
 */
public final class TaskLogs {
    static final int LINES_OF_TASK = 200;
    static final int LINE_BYTES = 2_000;
    static final int TOTAL_BYTES = 4 << 20;

    private static final int LINE_OVERHEAD = 200;

    /** @param life as in {@link WorkerActivity.Query} */
    public record Source(String graph, long life, int task) {}

    private static final class Line {
        final long wallMillis = System.currentTimeMillis();
        final ByteArrayOutputStream text = new ByteArrayOutputStream();
        final int tryNumber;
        boolean isEnded;

        Line(int tryNumber) {
            this.tryNumber = tryNumber;
        }

        int bytes() {
            return LINE_OVERHEAD + text.size();
        }

        WorkerActivity.LogLine shown(int task, String node) {
            String cut = text.size() == LINE_BYTES ? "…" : "";
            return new WorkerActivity.LogLine(
                    task,
                    "",
                    node,
                    tryNumber,
                    wallMillis,
                    text.toString(TaskOutput.CHARSET).stripTrailing() + cut);
        }
    }

    private final Map<Source, Deque<Line>> bySource = new LinkedHashMap<>(16, 0.75f, true);
    private int bytes;

    /** Adds output, which may begin and end in the middle of a line. */
    public synchronized void write(Source source, int tryNumber, ByteBuffer output) {
        while (output.hasRemaining()) {
            append(openLine(bySource.computeIfAbsent(source, first -> new ArrayDeque<>()), tryNumber), output);
        }
        for (Iterator<Deque<Line>> oldest = bySource.values().iterator(); bytes > TOTAL_BYTES; oldest.remove()) {
            bytes -= oldest.next().stream().mapToInt(Line::bytes).sum();
        }
    }

    /** Adds whole lines. */
    public synchronized void writeLines(Source source, int tryNumber, String text) {
        Optional.ofNullable(bySource.get(source)).ifPresent(lines -> lines.getLast().isEnded = true);
        write(source, tryNumber, TaskOutput.CHARSET.encode(text + "\n"));
    }

    private Line openLine(Deque<Line> lines, int tryNumber) {
        Line last = lines.peekLast();
        if (last == null || last.isEnded || last.tryNumber != tryNumber) {
            bytes += LINE_OVERHEAD
                    - (lines.size() == LINES_OF_TASK ? lines.removeFirst().bytes() : 0);
            lines.addLast(new Line(tryNumber));
        }
        return lines.getLast();
    }

    private void append(Line line, ByteBuffer output) {
        while (output.hasRemaining() && !line.isEnded) {
            byte next = output.get();
            line.isEnded = next == '\n';
            if (!line.isEnded && line.text.size() < LINE_BYTES) {
                line.text.write(next);
                bytes++;
            }
        }
    }

    /** The lines that a query covers, with their secrets redacted. */
    public List<WorkerActivity.LogLine> read(WorkerActivity.Query query, String node) {
        return copy(query, node).stream()
                .map(line -> new WorkerActivity.LogLine(
                        line.task(),
                        line.key(),
                        node,
                        line.tryNumber(),
                        line.wallMillis(),
                        Redaction.text(line.text())))
                .toList();
    }

    private synchronized List<WorkerActivity.LogLine> copy(WorkerActivity.Query query, String node) {
        List<WorkerActivity.LogLine> found = new ArrayList<>();
        bySource.forEach((source, lines) -> {
            if (source.life() == query.life() && query.covers(source.graph(), source.task())) {
                lines.forEach(line -> found.add(line.shown(source.task(), node)));
            }
        });
        return found;
    }
}
