package io.akkord.samples.bench.compare;

import com.fasterxml.jackson.databind.JsonNode;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.samples.support.RunDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that say whether other systems are measured, where their scripts are, and which Python runs them. */
public final class PeerOptions {

    static final String OF_CHECKOUT = "samples/verification/benchmarks/peers";

    @Option(
            names = "--peers",
            paramLabel = "DIR",
            arity = "0..1",
            fallbackValue = OF_CHECKOUT,
            description = "Measures other systems first, using the scripts in this directory. If the option has no"
                    + " value, the directory is " + OF_CHECKOUT + ".")
    private @Nullable Path peers;

    @Option(
            names = "--python",
            description = "Selects the Python interpreter that has the packages of the other systems. Default:"
                    + " ${DEFAULT-VALUE}.")
    private String python = "python3";

    public boolean isWanted() {
        return peers != null;
    }

    /** Returns the file to which the scripts of a run write their messages. */
    public static Path log(RunDirectory run) {
        return run.path().resolve("peers.log");
    }

    /** Runs a script and returns its lines of JSON. Without {@code --peers}, nothing runs and the list is empty. */
    public List<JsonNode> lines(String script, List<String> arguments, RunDirectory run, Terminal terminal)
            throws IOException, InterruptedException {
        if (peers == null) {
            return List.of();
        }
        terminal.say("Measuring other systems with " + script + ", whose messages go to " + log(run));
        return new PeerRun(peers, python, log(run), terminal).lines(script, arguments);
    }
}
