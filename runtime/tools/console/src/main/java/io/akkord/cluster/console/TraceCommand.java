package io.akkord.cluster.console;

import io.akkord.cluster.cli.command.CommandContext;
import io.akkord.cluster.cli.output.Json;
import io.akkord.cluster.console.page.Report;
import io.akkord.cluster.console.run.Run;
import io.akkord.core.history.RunHistory;
import io.akkord.core.history.Runs;
import io.akkord.core.history.Shape;
import io.akkord.persistence.chain.Damage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;

/** In the trace event format of Chromium: a process for each worker, a thread for each of its lanes. */
@Command(
        name = "trace",
        description = {
            "Writes a graph's timeline as a Perfetto trace.",
            "The trace shows when and on which worker each task ran."
        })
final class TraceCommand extends FileCommand {

    TraceCommand(CommandContext context) {
        super(context, ".trace.json");
    }

    @Override
    void write(Run run, Optional<Damage> damage, Writer file) throws IOException {
        RunHistory history = run.history();
        List<Shape.Group> groups = history.shape().groups();
        file.write("{\"traceEvents\":[\n" + process(0, "graph " + run.id()));
        try {
            history.runs()
                    .lanes()
                    .keySet()
                    .forEach(worker -> add(
                            file,
                            process(worker + 1, "worker " + history.workers().node(worker))));
            history.runs()
                    .forEach(each -> add(
                            file,
                            slice(
                                    each,
                                    groups.get(history.shape().groupOf(each.task()))
                                            .name(),
                                    history.graph().key(each.task()))));
            history.runs().marks().forEach(mark -> add(file, instant(mark, history.describe(mark))));
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
        file.write("\n]}\n");
    }

    private static void add(Writer file, Json event) {
        try {
            file.write(",\n" + Report.redacted(event));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Json event(String phase, String name, int process, int thread) {
        return Json.object()
                .put("ph", phase)
                .put("name", name)
                .put("pid", process)
                .put("tid", thread);
    }

    private static Json process(int number, String name) {
        return event("M", "process_name", number, 0).put("args", Json.object().put("name", name));
    }

    private static Json slice(Runs.Run run, String operation, String key) {
        return event("X", operation, run.worker() + 1, run.lane() + 1)
                .put("ts", run.startMicros())
                .put("dur", run.runMicros())
                .put(
                        "args",
                        Json.object()
                                .put("key", key)
                                .put("waitMicros", run.waitMicros())
                                .put("event", run.event()));
    }

    private static Json instant(Runs.Mark mark, String text) {
        return event("i", text, 0, 0).put("ts", mark.wallMillis() * 1000).put("s", "g");
    }

    @Override
    String next() {
        return "open it in Perfetto, or in chrome://tracing";
    }
}
