package io.akkord.cluster.cli.node;

import io.akkord.cluster.cli.command.ClusterOptions;
import io.akkord.cluster.cli.command.CommandContext;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.cli.output.Json;
import io.akkord.cluster.cli.output.TextTable;
import io.akkord.cluster.node.ClusterAccess;
import io.akkord.core.allocation.PoolUse;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
        name = "pools",
        description = {
            "Lists the pools that are configured or in use.",
            "For each pool, the list shows its settings, its share of the busy slots and its queued graphs."
        })
public final class PoolsCommand implements Callable<Integer> {
    private final CommandContext context;

    @Mixin
    private final ClusterOptions cluster = new ClusterOptions();

    public PoolsCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        try (ClusterAccess access = cluster.connect(context)) {
            List<PoolUse> pools = access.admin().requests().pools().pools();
            if (cluster.json()) {
                json(pools).forEach(context.terminal()::data);
            } else if (pools.isEmpty()) {
                context.terminal().say("No pool is configured or in use.");
            } else {
                context.terminal().data(table(pools));
            }
            return ExitCode.OK;
        }
    }

    public static List<Json> json(List<PoolUse> pools) {
        return pools.stream()
                .map(use -> Json.object()
                        .put("pool", use.pool())
                        .put("weight", use.settings().weight())
                        .put("reservedSlots", use.settings().reservedSlots())
                        .put("ordering", ordering(use))
                        .put("slots", use.slots())
                        .put("share", share(use, pools))
                        .put("queuedGraphs", use.queuedGraphs()))
                .toList();
    }

    private static TextTable table(List<PoolUse> pools) {
        TextTable table = new TextTable("POOL", ">WEIGHT", ">RESERVED", "ORDERING", ">SLOTS", ">SHARE", ">QUEUED");
        for (PoolUse use : pools) {
            table.add(
                    use.pool(),
                    use.settings().weight(),
                    use.settings().reservedSlots(),
                    ordering(use),
                    String.format(Locale.ROOT, "%.1f", use.slots()),
                    Math.round(100 * share(use, pools)) + "%",
                    use.queuedGraphs());
        }
        return table;
    }

    private static double share(PoolUse use, List<PoolUse> pools) {
        return use.slots() > 0
                ? use.slots() / pools.stream().mapToDouble(PoolUse::slots).sum()
                : 0;
    }

    private static String ordering(PoolUse use) {
        return use.settings()
                .ordering()
                .map(chosen -> chosen.name().toLowerCase(Locale.ROOT).replace('_', '-'))
                .orElse("default");
    }
}
