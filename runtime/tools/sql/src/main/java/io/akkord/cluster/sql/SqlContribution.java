package io.akkord.cluster.sql;

import io.akkord.cluster.cli.command.CommandContext;
import io.akkord.cluster.cli.command.CommandContribution;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.cluster.node.ClusterClient;
import java.util.List;

/** Adds {@code akkord sql}. */
public final class SqlContribution implements CommandContribution {

    @Override
    public String name() {
        return "sql";
    }

    @Override
    public void preload(List<String> words) {
        if (words.stream()
                .noneMatch(word -> word.startsWith("--cluster") || word.startsWith("--set") || word.equals("--help"))) {
            EarlySession.start();
        }
    }

    @Override
    public Object command() {
        return new SqlCommand(new CommandContext(Terminal.system(), ClusterClient::connect));
    }
}
