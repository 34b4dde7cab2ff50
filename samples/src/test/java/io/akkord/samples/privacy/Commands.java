package io.akkord.samples.privacy;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.ClusterUnavailableException;
import io.akkord.cluster.cli.Main;
import io.akkord.cluster.cli.command.CommandContext;
import io.akkord.cluster.cli.output.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;

/** Runs commands that need no cluster. */
final class Commands {

    private Commands() {}

    static void run(String... words) {
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(said);
        CommandContext context = new CommandContext(new Terminal(out, out, false, false), (config, coordinators) -> {
            throw new ClusterUnavailableException("there is no cluster");
        });

        assertThat(Main.run(context, words)).as(said::toString).isZero();
    }
}
