package io.akkord.table.internal.source;

import io.akkord.api.Task;
import io.akkord.table.format.Option;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.function.Function;

/**
 * A source with options for which its record has no component. Stored graphs contain the records of sources, so these cannot gain
 * components. A source without {@linkplain GivenOptions#additional additional} options is not wrapped, and a named query over it
 * keeps its content in every release.
 */
public record ConfiguredSource(Configurable source, List<Option> options) implements TableSource {
    /** A source that reads its additional options on the worker. */
    public interface Configurable extends TableSource {
        Listing listWith(GivenOptions additional, long partitionBytes) throws IOException, SQLException;
    }

    /** Checks all options, and returns the source that the reader makes of them. */
    public static TableSource of(List<Option> given, Function<GivenOptions, Configurable> reader) {
        return GivenOptions.read(given, options -> {
            Configurable source = reader.apply(options);
            return options.additional().isEmpty() ? source : new ConfiguredSource(source, options.additional());
        });
    }

    @Override
    public Task<Listing> list(long partitionBytes) {
        return Task.call(ConfiguredSource::listFiles, this, partitionBytes);
    }

    public static Listing listFiles(ConfiguredSource configured, long partitionBytes) throws IOException, SQLException {
        return configured.source.listWith(GivenOptions.of(configured.options), partitionBytes);
    }
}
