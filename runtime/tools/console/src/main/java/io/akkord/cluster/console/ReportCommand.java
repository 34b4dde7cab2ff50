package io.akkord.cluster.console;

import io.akkord.cluster.cli.command.CommandContext;
import io.akkord.cluster.console.page.Report;
import io.akkord.cluster.console.run.Run;
import io.akkord.persistence.chain.Damage;
import java.io.IOException;
import java.io.Writer;
import java.util.Optional;
import picocli.CommandLine.Command;

@Command(
        name = "report",
        description = {
            "Writes an HTML report about a graph.",
            "The report is a single file with the graph's console pages, and it opens without a server"
                    + " or a network."
        })
final class ReportCommand extends FileCommand {

    ReportCommand(CommandContext context) {
        super(context, ".html");
    }

    @Override
    void write(Run run, Optional<Damage> damage, Writer file) throws IOException {
        file.write(Report.html(run, damage));
    }

    @Override
    String next() {
        return "open it in a browser, or send it. It contains task keys and exceptions, but no results";
    }
}
