package io.akkord.samples.command;

import io.akkord.cluster.cli.command.CommandGroup;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.samples.bench.FirstResultCommand;
import io.akkord.samples.bench.GraphsCommand;
import io.akkord.samples.bench.ImageBenchCommand;
import io.akkord.samples.bench.LatencyCommand;
import io.akkord.samples.bench.MemoryCommand;
import io.akkord.samples.bench.MergeCommand;
import io.akkord.samples.bench.NamesCommand;
import io.akkord.samples.bench.RsdsCommand;
import io.akkord.samples.bench.SpillCommand;
import io.akkord.samples.bench.StartupCommand;
import io.akkord.samples.bench.SubmitBenchCommand;
import io.akkord.samples.bench.TransferCommand;
import io.akkord.samples.bench.TreeCommand;
import io.akkord.samples.bench.WaitingCommand;
import io.akkord.samples.bench.array.ArrayBenchCommand;
import io.akkord.samples.bench.bag.BagBenchCommand;
import io.akkord.samples.bench.cluster.ClusterBenchCommand;
import io.akkord.samples.bench.cluster.StandInsCommand;
import io.akkord.samples.bench.compare.CompareCommand;
import io.akkord.samples.bench.exchange.ExchangeBenchCommand;
import io.akkord.samples.bench.guard.GuardCommand;
import io.akkord.samples.bench.inference.InferenceBenchCommand;
import io.akkord.samples.bench.learn.LearnBenchCommand;
import io.akkord.samples.bench.learn.StepBenchCommand;
import io.akkord.samples.bench.report.ReportCommand;
import io.akkord.samples.bench.sharing.SharingCommand;
import io.akkord.samples.bench.state.StateBenchCommand;
import io.akkord.samples.bench.steps.StepsCommand;
import io.akkord.samples.bench.stream.StreamBenchCommand;
import io.akkord.samples.bench.table.DeltaBenchCommand;
import io.akkord.samples.bench.table.TableBenchCommand;
import io.akkord.samples.bench.table.TpchPeersCommand;
import io.akkord.samples.bench.taskbench.TaskBenchCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The group of benchmarks. */
@Command(name = "bench", description = "Runs a benchmark on this machine.")
final class BenchCommand implements Runnable {

    @Spec
    @SuppressWarnings("NullAway.Init") // set by picocli
    private CommandSpec spec;

    static CommandGroup group(Terminal terminal) {
        return CommandGroup.of(new BenchCommand())
                .add("merge", () -> new MergeCommand(terminal))
                .add("array", () -> new ArrayBenchCommand(terminal))
                .add("delta", () -> new DeltaBenchCommand(terminal))
                .add("tables", () -> new TableBenchCommand(terminal))
                .add("tpch-peers", () -> new TpchPeersCommand(terminal))
                .add("bag", () -> new BagBenchCommand(terminal))
                .add("exchange", () -> new ExchangeBenchCommand(terminal))
                .add("stream", () -> new StreamBenchCommand(terminal))
                .add("state", () -> new StateBenchCommand(terminal))
                .add("network", () -> new StepBenchCommand(terminal))
                .add("learn", () -> new LearnBenchCommand(terminal))
                .add("tree", () -> new TreeCommand(terminal))
                .add("rsds", () -> new RsdsCommand(terminal))
                .add("taskbench", () -> new TaskBenchCommand(terminal))
                .add("submit", () -> new SubmitBenchCommand(terminal))
                .add("latency", () -> new LatencyCommand(terminal))
                .add("graphs", () -> new GraphsCommand(terminal))
                .add("steps", () -> new StepsCommand(terminal))
                .add("transfer", () -> new TransferCommand(terminal))
                .add("spill", () -> new SpillCommand(terminal))
                .add("memory", () -> new MemoryCommand(terminal))
                .add("startup", () -> new StartupCommand(terminal))
                .add("waiting", () -> new WaitingCommand(terminal))
                .add("names", () -> new NamesCommand(terminal))
                .add("images", () -> new ImageBenchCommand(terminal))
                .add("inference", () -> new InferenceBenchCommand(terminal))
                .add("cluster", () -> new ClusterBenchCommand(terminal))
                .add("sharing", () -> new SharingCommand(terminal))
                .add("stand-ins", () -> new StandInsCommand(terminal))
                .add("first-result", FirstResultCommand::new)
                .add("report", () -> new ReportCommand(terminal))
                .add("guard", () -> new GuardCommand(terminal))
                .add(
                        "compare",
                        () -> new CompareCommand(
                                terminal, quiet -> BenchCommand.group(quiet).all()));
    }

    @Override
    public void run() {
        throw new ParameterException(
                spec.commandLine(),
                "Name a benchmark: " + String.join(", ", spec.subcommands().keySet()));
    }
}
