package io.akkord.table.internal.query;

import io.akkord.table.internal.source.TableSource;
import io.akkord.table.schema.Column;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The columns of a table at one time.
 *
 * @param basis the columns that its sources had then
 */
public record Heading(List<Column> columns, Set<SourceColumns> basis) {
    public record SourceColumns(TableSource source, List<Column> columns) {}

    public static Heading of(Query query) {
        return new Heading(
                List.copyOf(query.columns()),
                IntStream.range(0, query.sources().size())
                        .mapToObj(i -> new SourceColumns(
                                query.scanned().get(i),
                                query.sources().get(i).listing().facts().columns()))
                        .collect(Collectors.toUnmodifiableSet()));
    }
}
