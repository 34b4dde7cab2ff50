package io.akkord.cluster.sql;

import io.akkord.cluster.cli.command.CommandContext;
import io.akkord.cluster.cli.command.CommandContribution;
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
    public Object command(CommandContext context) {
        return new SqlCommand(context);
    }
}
