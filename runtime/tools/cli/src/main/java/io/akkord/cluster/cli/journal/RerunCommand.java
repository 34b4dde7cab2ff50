package io.akkord.cluster.cli.journal;

import io.akkord.api.GraphId;
import io.akkord.api.GraphNotFoundException;
import io.akkord.cluster.cli.command.CommandContext;
import io.akkord.cluster.cli.command.JournalOptions;
import io.akkord.cluster.cli.command.StoredGraphArgument;
import io.akkord.cluster.cli.command.UserClasses;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.cli.output.Json;
import io.akkord.cluster.cli.output.ValueView;
import io.akkord.cluster.rerun.TaskRerun;
import io.akkord.execution.checkpoint.CheckpointStore;
import io.akkord.persistence.replay.RunRecord;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Runs one recorded task again, here. */
@Command(
        name = "rerun",
        description = {
            "Runs one recorded task again for debugging.",
            "The task runs with its original inputs, on the main thread of this JVM. The command does"
                    + " not change the journal, which no other process may have open.",
            "To use breakpoints, set"
                    + " JAVA_TOOL_OPTIONS=-agentlib:jdwp=transport=dt_socket,server=y,suspend=y,address=127.0.0.1:5005"
                    + " and attach a debugger.",
            "The exit code is 0 if the task succeeds and agrees with any recorded result, and 1" + " otherwise."
        })
public final class RerunCommand implements Callable<Integer> {

    private final CommandContext context;

    @Mixin
    private final JournalOptions options = new JournalOptions();

    @Mixin
    private final StoredGraphArgument graph = new StoredGraphArgument();

    @Option(names = "--task", required = true, paramLabel = "KEY", description = "Selects the task by its key.")
    @SuppressWarnings("NullAway.Init") // set by picocli
    private String key;

    @Option(
            names = "--local",
            required = true,
            arity = "0",
            description = "Runs the task in this JVM, which is the only supported mode.")
    @SuppressWarnings("UnusedVariable") // only that it is given counts
    private boolean local;

    @Option(
            names = "--classpath",
            split = "[:;]",
            paramLabel = "JAR",
            description = "Loads the code of your tasks from these jars.")
    private List<Path> classpath = new ArrayList<>();

    public RerunCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        RunRecord run = JournalOptions.runRecord(options.open(graph.name()), graph.name(), context.terminal());
        int task = run.graph().find(key);
        if (task < 0) {
            throw new GraphNotFoundException(
                    "graph " + graph.name() + " has no task \"" + key + "\"; the failed tasks are " + failed(run)
                            + ", and \"akkord journal show " + graph.name() + "\" shows what happened");
        }
        CheckpointStore checkpoints = new CheckpointStore(options.checkpoints(graph.name()));
        TaskRerun rerun = new TaskRerun(new GraphId(graph.name()), run, checkpoints, UserClasses.loader(classpath));
        List<String> first = rerun.prepare(task);
        if (!first.isEmpty()) {
            context.terminal().say("These inputs were not stored and were recomputed first: " + first);
        }
        return run(rerun, run, task);
    }

    private static List<String> failed(RunRecord run) {
        List<String> keys = new ArrayList<>();
        for (int task = 0; task < run.graph().taskCount() && keys.size() < 20; task++) {
            if (run.state(task) == RunRecord.TaskState.FAILED) {
                keys.add(run.graph().key(task));
            }
        }
        return keys;
    }

    private int run(TaskRerun rerun, RunRecord run, int task) {
        long start = System.nanoTime();
        TaskRerun.Outcome outcome;
        try {
            outcome = rerun.run(task);
        } catch (Throwable thrown) {
            thrown.printStackTrace(context.terminal().messages());
            run.failure(task).ifPresent(before -> context.terminal().say("Recorded failure: " + before.failure()));
            print("THROWN", Json.object().put("thrown", thrown.toString()), start);
            return ExitCode.FAILED;
        }
        String verdict = outcome.isAsRecorded() ? "DONE" : "DIFFERENT";
        if (!outcome.isAsRecorded()) {
            context.terminal()
                    .error(
                            "the result differs from the recorded one: the operation is not pure, or its code has changed");
        }
        if (!options.json()) {
            context.terminal().data(outcome.value() == null ? "null" : ValueView.text(outcome.value()));
        }
        print(verdict, Json.object().put("digest", String.format("%08x", outcome.digest())), start);
        return outcome.isAsRecorded() ? ExitCode.OK : ExitCode.FAILED;
    }

    private void print(String verdict, Json details, long startNanos) {
        if (options.json()) {
            context.terminal()
                    .data(Json.object()
                            .put("graph", graph.name())
                            .put("task", key)
                            .put("verdict", verdict)
                            .put("result", details)
                            .put("micros", (System.nanoTime() - startNanos) / 1000));
        }
    }
}
