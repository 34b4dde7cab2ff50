package io.akkord.cluster.cli.graph;

import io.akkord.api.GraphNotFoundException;
import io.akkord.cluster.cli.command.CommandContext;
import io.akkord.cluster.cli.command.GraphArgument;
import io.akkord.cluster.cli.command.JournalSource;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.core.explain.Explainer;
import io.akkord.core.explain.Explanation;
import io.akkord.core.explain.GraphProfile;
import io.akkord.core.explain.Profiler;
import io.akkord.core.supervisor.SchedulerSettings;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** From the journal's directory if no process has it open; else, or if a cluster is named, by asking the coordinator. */
@Command(
        name = "explain",
        description = {
            "Explains the run time of a graph or the scheduling of a task.",
            "For a graph, the command shows the critical path, the time per operation, the idle time of"
                    + " slots and the bytes transferred.",
            "For a task, the command shows how the scheduler scored the workers that could run it, what the task waited"
                    + " for, and its attempts.",
            "The command reads the journal directly, or asks the coordinator if the journal is in use."
        })
public final class ExplainCommand implements Callable<Integer> {

    private final CommandContext context;

    @Mixin
    private final JournalSource source = new JournalSource();

    @Mixin
    private final GraphArgument graph = new GraphArgument();

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "TASK",
            description = "Selects a task by its key, its output name or its number. Default: the" + " entire graph.")
    private @Nullable String task;

    public ExplainCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        return task == null ? ofGraph() : ofTask(task);
    }

    private int ofGraph() {
        return new GraphAnalysis<>(graph.id(), Profiler::new, profiler -> {
                    GraphProfile profile = profiler.profile(graph.id());
                    return source.json() ? ProfileView.json(profile) : ProfileView.text(profile);
                })
                .run(source, context);
    }

    /** The directory does not tell the coordinator's settings: the usual ones are taken. */
    private int ofTask(String name) {
        GraphAnalysis<Explainer> closed = new GraphAnalysis<>(
                graph.id(),
                () -> new Explainer(name, SchedulerSettings.USUAL),
                explainer -> view(explainer
                        .explanation()
                        .orElseThrow(() -> new GraphNotFoundException(
                                explainer.unknown(graph.id().value())))));
        return source.useFor(
                graph.id(),
                context,
                () -> closed.run(source.options().open(graph.id().value()), context.terminal()),
                access -> {
                    Answers.status(access, graph.id());
                    context.terminal().data(view(Answers.of(access.explain(graph.id(), name))));
                    return ExitCode.OK;
                });
    }

    private Object view(Explanation explanation) {
        return source.json() ? ExplanationJson.of(graph.id().value(), explanation) : ExplanationText.of(explanation);
    }
}
