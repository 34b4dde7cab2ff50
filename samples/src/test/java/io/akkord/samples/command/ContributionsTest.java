package io.akkord.samples.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.cluster.cli.command.CommandContext;
import io.akkord.cluster.cli.command.CommandGroup;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.cluster.node.ClusterClient;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class ContributionsTest {

    @Test
    void theCommandLineFindsTheSamples() {
        CommandGroup group = CommandGroup.of(CommandLine.Model.CommandSpec.create());
        CommandLine line = group.addContributions(new CommandContext(Terminal.system(), ClusterClient::connect), "")
                .all();

        assertThat(line.getSubcommands()).containsKeys("demo", "run", "bench", "run-workflow", "chaos");
        assertThat(line.getSubcommands().get("run").getSubcommands())
                .containsOnlyKeys(
                        "large-image",
                        "matmul",
                        "sweep",
                        "words",
                        "tpch",
                        "large-join",
                        "boosting",
                        "photographs",
                        "digits",
                        "trees",
                        "large-training",
                        "crawl",
                        "search",
                        "nested",
                        "limit",
                        "clicks",
                        "daily",
                        "nexmark",
                        "sensors",
                        "endurance",
                        "drill",
                        "failover",
                        "orders",
                        "replicas",
                        "svd",
                        "stats");
        assertThat(line.getSubcommands().get("bench").getSubcommands())
                .containsKeys(
                        "merge",
                        "tree",
                        "rsds",
                        "taskbench",
                        "submit",
                        "latency",
                        "transfer",
                        "spill",
                        "memory",
                        "startup",
                        "compare",
                        "guard",
                        "array",
                        "images");
    }
}
