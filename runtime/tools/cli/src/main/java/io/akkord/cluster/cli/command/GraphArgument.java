package io.akkord.cluster.cli.command;

import io.akkord.api.GraphId;
import picocli.CommandLine.Parameters;

/** The graph that a command asks a cluster about. */
public final class GraphArgument {

    @Parameters(
            index = "0",
            paramLabel = "GRAPH",
            converter = GraphIdConverter.class,
            description = "Selects the graph by its id.")
    @SuppressWarnings("NullAway.Init") // set by picocli
    private GraphId id;

    public GraphId id() {
        return id;
    }
}
