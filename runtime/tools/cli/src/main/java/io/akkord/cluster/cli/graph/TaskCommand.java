package io.akkord.cluster.cli.graph;

import io.akkord.actors.operator.LiveTasks;
import io.akkord.cluster.cli.command.ClusterOptions;
import io.akkord.cluster.cli.command.CommandContext;
import io.akkord.cluster.cli.command.GraphArgument;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.cluster.node.ClusterAccess;
import io.akkord.core.admin.WorkerActivity;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The commands that ask workers about the tasks of a graph. */
public abstract class TaskCommand implements Callable<Integer> {
    final Terminal terminal;
    private final CommandContext context;

    @Mixin
    final ClusterOptions cluster = new ClusterOptions();

    @Mixin
    private final GraphArgument graph = new GraphArgument();

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "TASK",
            description = "Selects a task by its key, its output name or its number. Default: all tasks.")
    private @Nullable String task;

    private TaskCommand(CommandContext context) {
        this.context = context;
        this.terminal = context.terminal();
    }

    abstract void print(WorkerActivity activity, LiveTasks tasks);

    @Override
    public Integer call() {
        try (ClusterAccess access = cluster.connect(context)) {
            Answers.status(access, graph.id());
            LiveTasks tasks = access.admin().tasks();
            WorkerActivity activity = task == null ? tasks.log(graph.id()) : tasks.task(graph.id(), task);
            print(activity, tasks);
            ActivityView.saySilent(activity, terminal);
            return ExitCode.OK;
        }
    }

    @Command(
            name = "logs",
            description = {
                "Shows the recent output of a graph's tasks.",
                "The output includes the exceptions of failed attempts. Workers keep the output of tasks in memory"
                        + " only."
            })
    public static final class Logs extends TaskCommand {
        private static final DateTimeFormatter TIME =
                new DateTimeFormatterBuilder().appendInstant(3).toFormatter(Locale.ROOT);

        public Logs(CommandContext context) {
            super(context);
        }

        @Override
        void print(WorkerActivity activity, LiveTasks tasks) {
            for (WorkerActivity.LogLine line : activity.log()) {
                String text =
                        TIME.format(Instant.ofEpochMilli(line.wallMillis())) + "  " + line.key() + "  " + line.text();
                terminal.data(
                        cluster.json() ? ActivityView.json(line) : text.replaceAll("[\\p{Cc}&&[^\\t]]", "\uFFFD"));
            }
            if (activity.log().isEmpty()) {
                terminal.say("No worker has log lines for these tasks. A worker keeps recent lines in memory"
                        + " only, and captures the output of tasks only with akkord.worker.capture-output =" + " on.");
            }
        }
    }

    @Command(name = "stack", description = "Shows the stack traces of a graph's running tasks.")
    public static final class Stacks extends TaskCommand {
        public Stacks(CommandContext context) {
            super(context);
        }

        @Override
        void print(WorkerActivity activity, LiveTasks tasks) {
            List<WorkerActivity.Running> running = activity.running().stream()
                    .flatMap(each -> tasks.withStack(each).stream())
                    .toList();
            for (WorkerActivity.Running each : running) {
                terminal.data(
                        cluster.json()
                                ? ActivityView.json(each)
                                : Stream.concat(Stream.of(ActivityView.text(each)), each.stack().stream())
                                        .collect(Collectors.joining("\n    at ")));
            }
            if (running.isEmpty()) {
                terminal.say(
                        "There is no stack to show, because only a task that occupies a slot has one. akkord status shows what the graph waits for.");
            } else if (activity.runningCount() > activity.running().size()) {
                terminal.say("These are the oldest of " + activity.runningCount() + " running tasks.");
            }
        }
    }
}
