package io.akkord.samples.command;

import io.akkord.cluster.cli.command.CommandGroup;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.samples.arrays.MatmulCommand;
import io.akkord.samples.arrays.RowsCommand;
import io.akkord.samples.daily.DailyCommand;
import io.akkord.samples.drill.CrawlCommand;
import io.akkord.samples.drill.DrillCommand;
import io.akkord.samples.drill.FailoverCommand;
import io.akkord.samples.drill.LimitCommand;
import io.akkord.samples.drill.NestedCommand;
import io.akkord.samples.drill.SearchCommand;
import io.akkord.samples.endurance.EnduranceCommand;
import io.akkord.samples.images.LargeImageCommand;
import io.akkord.samples.learn.BoostingCommand;
import io.akkord.samples.learn.DigitsCommand;
import io.akkord.samples.learn.LargeTrainingCommand;
import io.akkord.samples.learn.PhotographsCommand;
import io.akkord.samples.learn.TreesCommand;
import io.akkord.samples.nexmark.NexmarkCommand;
import io.akkord.samples.orders.OrdersCommand;
import io.akkord.samples.orders.ReplicasCommand;
import io.akkord.samples.sensors.SensorsCommand;
import io.akkord.samples.streams.ClicksCommand;
import io.akkord.samples.sweep.SweepCommand;
import io.akkord.samples.tpch.LargeJoinCommand;
import io.akkord.samples.tpch.TpchCommand;
import io.akkord.samples.words.WordsCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The group of samples. */
@Command(name = "run", description = "Runs a sample program.")
final class RunCommand implements Runnable {

    @Spec
    @SuppressWarnings("NullAway.Init") // set by picocli
    private CommandSpec spec;

    static CommandGroup group(Terminal terminal) {
        return CommandGroup.of(new RunCommand())
                .add("matmul", () -> new MatmulCommand(terminal))
                .add("svd", () -> RowsCommand.svd(terminal))
                .add("stats", () -> RowsCommand.stats(terminal))
                .add("large-image", () -> new LargeImageCommand(terminal))
                .add("sweep", () -> new SweepCommand(terminal))
                .add("words", () -> new WordsCommand(terminal))
                .add("tpch", () -> new TpchCommand(terminal))
                .add("large-join", () -> new LargeJoinCommand(terminal))
                .add("boosting", () -> new BoostingCommand(terminal))
                .add("photographs", () -> new PhotographsCommand(terminal))
                .add("digits", () -> new DigitsCommand(terminal))
                .add("trees", () -> new TreesCommand(terminal))
                .add("large-training", () -> new LargeTrainingCommand(terminal))
                .add("crawl", () -> new CrawlCommand(terminal))
                .add("search", () -> new SearchCommand(terminal))
                .add("nested", () -> new NestedCommand(terminal))
                .add("limit", () -> new LimitCommand(terminal))
                .add("orders", () -> new OrdersCommand(terminal))
                .add("replicas", () -> new ReplicasCommand(terminal))
                .add("clicks", () -> new ClicksCommand(terminal))
                .add("daily", () -> new DailyCommand(terminal))
                .add("nexmark", () -> new NexmarkCommand(terminal))
                .add("sensors", () -> new SensorsCommand(terminal))
                .add("endurance", () -> new EnduranceCommand(terminal))
                .add("drill", () -> new DrillCommand(terminal))
                .add("failover", () -> new FailoverCommand(terminal));
    }

    @Override
    public void run() {
        throw new ParameterException(
                spec.commandLine(),
                "Name a sample: " + String.join(", ", spec.subcommands().keySet()));
    }
}
