package io.akkord.cluster.cli.simulate;

import io.akkord.api.Ordering;
import io.akkord.api.SettingsException;
import io.akkord.api.ShardingStrategy;
import io.akkord.cluster.cli.command.CommandContext;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.cli.output.ProgressBar;
import io.akkord.simulation.quality.Policy;
import io.akkord.simulation.quality.QualityMode;
import io.akkord.simulation.quality.QualityResult;
import io.akkord.simulation.quality.QualityStudy;
import io.akkord.simulation.quality.QualitySummary;
import io.akkord.simulation.workload.GeneratedWorkloads;
import io.akkord.simulation.workload.Workload;
import io.akkord.simulation.workload.WorkloadFiles;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** How good schedules are: every strategy with every ordering on every graph, against bounds and baselines. */
@Command(
        name = "quality",
        description = {
            "Compares scheduling policies on simulated clusters.",
            "The command runs graphs with every policy for assigning tasks to workers and for ordering ready tasks."
                    + " Each makespan (total run time) is compared with its theoretical lower bound and with list"
                    + " scheduling that has complete knowledge in advance.",
            "In the mode \"known\", the scheduler knows each task's run time in advance, and results have no size. In"
                    + " the mode \"unknown\", the scheduler learns how long tasks take while the graph runs. In the"
                    + " mode \"files\", task results have their recorded sizes and are transferred at 1 Gbit/s."
        })
final class SimulateQualityCommand implements Callable<Integer> {

    private final CommandContext context;

    @Option(
            names = "--graphs",
            paramLabel = "FILE",
            description = "Reads graphs from a WfFormat, Standard Task Graph or Dask-style file, or from a directory"
                    + " of such files. You can repeat this option.")
    private List<Path> graphs = new ArrayList<>();

    @Option(
            names = "--generated",
            split = ",",
            paramLabel = "SET",
            description = "Adds sets of generated graphs: taskbench, rsds, estee, layered or all.")
    private List<String> generated = new ArrayList<>();

    @Option(
            names = "--workers",
            split = ",",
            description = "Lists the numbers of workers to simulate. Default: 1,2,4,8.")
    private List<Integer> workers = List.of(1, 2, 4, 8);

    @Option(
            names = "--slots",
            description = "Sets how many tasks each worker runs concurrently. Default: ${DEFAULT-VALUE}.")
    private int slots = 2;

    @Option(
            names = "--strategy",
            split = ",",
            description = "Lists the strategies to compare for assigning tasks to workers, such as locality. Default:"
                    + " all.")
    private List<String> strategies = new ArrayList<>();

    @Option(
            names = "--ordering",
            split = ",",
            description = "Lists the task orderings to compare, such as critical-path. Default: all.")
    private List<String> orderings = new ArrayList<>();

    @Option(
            names = "--mode",
            split = ",",
            description = "Lists the modes to simulate: known, unknown or files. Default: all three.")
    private List<String> modes = new ArrayList<>();

    @Option(
            names = "--threads",
            description = "Sets how many simulations run concurrently, where 0 means one per processor. Default: 0.")
    private int threads;

    @Option(names = "--summary-only", description = "Prints only the summary and omits the individual runs.")
    private boolean summaryOnly;

    @Option(names = "--json", description = "Prints the output as JSON, with one object per line.")
    private boolean json;

    SimulateQualityCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws InterruptedException {
        List<Workload> workloads = workloads();
        QualityStudy study = study();
        QualityReport report = new QualityReport(context.terminal(), json);
        workloads.forEach(workload ->
                workload.notes().forEach(note -> context.terminal().say(workload.name() + ": " + note)));
        List<QualityResult> results = new ArrayList<>();
        long all = (long) workloads.size()
                * study.workers().size()
                * study.modes().size()
                * study.policies().size();
        AtomicLong done = new AtomicLong();
        try (ProgressBar bar = context.terminal().progress("runs", all)) {
            study.run(workloads, result -> {
                results.add(result);
                bar.update(done.incrementAndGet());
                if (!summaryOnly) {
                    report.result(result);
                }
            });
        }
        report.summary(new QualitySummary(results));
        return ExitCode.OK;
    }

    private List<Workload> workloads() {
        List<Workload> workloads = new ArrayList<>();
        graphs.forEach(path -> workloads.addAll(WorkloadFiles.readAll(path)));
        generated.forEach(set -> workloads.addAll(GeneratedWorkloads.named(set)));
        if (workloads.isEmpty()) {
            throw new SettingsException(
                    "no graph is given; specify a file or directory with --graphs or a set with --generated");
        }
        return workloads;
    }

    private QualityStudy study() {
        for (int count : workers) {
            requireAtLeastOne("--workers", count);
        }
        requireAtLeastOne("--slots", slots);
        return new QualityStudy(
                PolicyNames.some("--mode", modes, QualityMode.values()),
                workers,
                slots,
                Policy.all(
                        PolicyNames.some("--strategy", strategies, ShardingStrategy.values()),
                        PolicyNames.some("--ordering", orderings, Ordering.values())),
                QualityStudy.USUAL,
                threads > 0 ? threads : Runtime.getRuntime().availableProcessors());
    }

    private static void requireAtLeastOne(String option, int value) {
        if (value < 1 || value > 100_000) {
            throw new SettingsException(option + " is " + value + "; give 1 to 100000");
        }
    }
}
