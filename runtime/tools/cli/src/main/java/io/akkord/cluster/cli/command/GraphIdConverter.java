package io.akkord.cluster.cli.command;

import io.akkord.api.GraphId;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Graph ids on the command line. */
public final class GraphIdConverter implements ITypeConverter<GraphId> {

    @Override
    public GraphId convert(String text) {
        try {
            return GraphId.of(text);
        } catch (IllegalArgumentException e) {
            throw new TypeConversionException(String.valueOf(e.getMessage()));
        }
    }
}
