package io.akkord.cluster.launcher;

import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.cli.output.Json;
import io.akkord.cluster.cli.output.Terminal;
import java.io.File;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The launcher's jars in their order, which a wildcard would lose. */
@Command(
        name = "classpath",
        description = {
            "Prints the class path of Akkord's jars.",
            "Use this class path to compile and run a program without Maven."
        })
final class ClassPathCommand implements Callable<Integer> {

    private final Terminal terminal;

    @Option(names = "--json", description = "Prints the class path as JSON.")
    private boolean json;

    ClassPathCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        String path = System.getProperty("java.class.path", "");
        if (json) {
            terminal.data(Json.object().put("entries", List.of(path.split(File.pathSeparator))));
        } else {
            terminal.data(path);
        }
        return ExitCode.OK;
    }
}
