package io.akkord.samples.bucket;

import io.akkord.cluster.cli.Main;
import io.akkord.cluster.cli.command.CommandContext;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.cluster.node.ClusterClient;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;

/** A command that has run in this JVM, with all that it printed. */
record Command(int code, String said) {

    static Command run(String... words) {
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(said, true, StandardCharsets.UTF_8);
        ClassLoader before = Thread.currentThread().getContextClassLoader();
        int code = Main.run(new CommandContext(new Terminal(out, out, false, false), ClusterClient::connect), words);
        Thread.currentThread().setContextClassLoader(before);
        return new Command(code, said.toString(StandardCharsets.UTF_8));
    }
}
