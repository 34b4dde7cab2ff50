package io.akkord.cluster.cli.node;

import io.akkord.cluster.cli.command.CommandContext;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.cli.output.Json;
import io.akkord.cluster.settings.SettingsPage;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "settings", description = "Lists every setting with its default, range and meaning.")
public final class SettingsCommand implements Callable<Integer> {

    private final CommandContext context;

    @Option(names = "--markdown", description = "Prints the settings as the Markdown reference page of the manual.")
    private boolean markdown;

    @Option(names = "--json", description = "Prints the output as JSON, with one object per line.")
    private boolean json;

    public SettingsCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        if (markdown) {
            context.terminal().data(SettingsPage.markdown().stripTrailing());
            return ExitCode.OK;
        }
        for (SettingsPage.Row row : SettingsPage.rows()) {
            context.terminal()
                    .data(
                            json
                                    ? Json.object()
                                            .put("key", row.key())
                                            .put("default", row.defaultValue())
                                            .put("allowed", row.allowed())
                                            .put("meaning", row.meaning())
                                    : row.key() + " = " + row.defaultValue() + "\n    allowed: " + row.allowed()
                                            + "\n    " + row.meaning());
        }
        return ExitCode.OK;
    }
}
