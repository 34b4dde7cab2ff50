package io.akkord.samples.drill;

import io.akkord.cluster.cli.output.Terminal;
import io.akkord.samples.support.Options;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The crawler on processes that are killed. */
@Command(
        name = "crawl",
        description = {
            "Runs a crawler that survives crashes.",
            "A growing graph follows the links between generated pages. During the run, all processes are repeatedly"
                    + " killed with SIGKILL and restarted.",
            "The exit code is 0 only if the result contains every page, and no page was read again after its links had"
                    + " been stored durably."
        })
public final class CrawlCommand extends GrowingCommand {

    @Option(names = "--pages", description = "Sets the number of generated pages. Default: ${DEFAULT-VALUE}.")
    private int pages = 5_000;

    public CrawlCommand(Terminal terminal) {
        super(terminal, "crawl");
    }

    @Override
    DrillWork work(Trace trace) {
        Options.requireAtLeast("--pages", pages, 1);
        return new RandomWeb(pages, trace);
    }
}
