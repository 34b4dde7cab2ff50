package io.akkord.cluster.cli.command;

import picocli.CommandLine.Parameters;

/** The graph, or whatever else a journal has by that name, that a command looks for in a journal. */
public final class StoredGraphArgument {

    @Parameters(
            index = "0",
            paramLabel = "GRAPH",
            converter = StoredGraphConverter.class,
            description = "Selects the graph by its id.")
    @SuppressWarnings("NullAway.Init") // set by picocli
    private String name;

    public String name() {
        return name;
    }
}
