package io.akkord.table.internal.plan;

import io.akkord.table.internal.source.TableFacts;
import io.akkord.table.internal.source.TableSource;
import io.akkord.table.internal.stage.Plan;
import io.akkord.table.schema.Column;
import io.akkord.table.schema.TableException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A source may have columns that its sample has not shown. They must fail a query such as {@code select *}, which would
 * lose them, and no query that names its columns. To tell the two apart, the query is planned with one more column in
 * such a source.
 */
final class UnknownColumns {
    interface Planning {
        Plan of(List<TableSource.Listing> listings) throws SQLException;
    }

    private UnknownColumns() {}

    /** Returns the places of the listings that may have unknown columns which the query would not read. */
    static IntStream unused(List<TableSource.Listing> listings, Planning planning) {
        List<TableSource.Listing> probed = IntStream.range(0, listings.size())
                .mapToObj(i -> withProbe(listings.get(i), probe(i)))
                .toList();
        if (probed.equals(listings)) {
            return IntStream.empty();
        }
        Set<Column> read;
        try {
            read = planning.of(probed).stages().stream()
                    .flatMap(stage -> stage.inputs().stream())
                    .flatMap(input -> input.picks().stream()
                            .map(pick -> input.origin().columns().get(pick.column())))
                    .collect(Collectors.toSet());
        } catch (SQLException | TableException dependsOnAllColumns) {
            return IntStream.empty();
        }
        return IntStream.range(0, listings.size())
                .filter(i -> !probed.get(i).equals(listings.get(i)) && !read.contains(probe(i)));
    }

    private static Column probe(int listing) {
        return new Column("unknown column#" + listing, "VARCHAR");
    }

    private static TableSource.Listing withProbe(TableSource.Listing listing, Column probe) {
        if (listing.partitions().stream()
                .allMatch(partition -> partition.ignoringUnknownColumns().isEmpty())) {
            return listing;
        }
        TableFacts facts = listing.facts();
        List<Column> columns = new ArrayList<>(facts.columns());
        columns.add(columns.size() - listing.pathColumns(), probe);
        return new TableSource.Listing(
                new TableFacts(facts.label(), columns, facts.rows(), List.of(), facts.isCheapToRead(), List.of()),
                listing.partitions(),
                listing.pathColumns());
    }
}
