package io.akkord.cluster.cli.command;

import picocli.CommandLine.ITypeConverter;

/** Turns the name of a graph into its id, for commands that read a journal. A persistence id stays as it is. */
public final class StoredGraphConverter implements ITypeConverter<String> {

    @Override
    public String convert(String text) {
        return JournalOptions.isGraph(text)
                ? text
                : new GraphIdConverter().convert(text).value();
    }
}
