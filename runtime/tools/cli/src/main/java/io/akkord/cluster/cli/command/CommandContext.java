package io.akkord.cluster.cli.command;

import io.akkord.cluster.cli.output.Terminal;

/** What commands need of the world. */
public record CommandContext(Terminal terminal, Connector connector) {}
