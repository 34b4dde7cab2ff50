package io.akkord.table.plan;

import io.akkord.table.schema.Column;
import io.akkord.table.schema.TableException;
import io.akkord.table.source.TableFacts;
import io.akkord.table.source.TableSource;
import io.akkord.table.stage.Plan;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A source may have columns that its sample has not shown. They must fail a query such as {@code select *}, which would
 * lose them, and no query that names its columns. To tell the two apart, the query is planned with one more column in
 * such a source.
 */
final class UnknownColumns {
    private static final Pattern PLAIN_COLUMN = Pattern.compile("(^SELECT|,) (\"[^\"]*+\")++(,| AS | FROM )");

    interface Planning {
        Plan of(List<TableSource.Listing> listings) throws SQLException;
    }

    private UnknownColumns() {}

    /** Returns the listings, changed to pass over unknown columns where the query would not read them. */
    static List<TableSource.Listing> ignoreUnused(List<TableSource.Listing> listings, Planning planning) {
        List<TableSource.Listing> probed = IntStream.range(0, listings.size())
                .mapToObj(i -> withProbe(listings.get(i), probe(i)))
                .toList();
        if (probed.equals(listings)) {
            return listings;
        }
        Set<Column> read;
        try {
            read = planning.of(probed).stages().stream()
                    .flatMap(stage -> stage.inputs().stream())
                    .flatMap(input -> input.picks().stream()
                            .map(pick -> input.origin().columns().get(pick.column())))
                    .collect(Collectors.toSet());
        } catch (SQLException | TableException dependsOnAllColumns) {
            return listings;
        }
        return IntStream.range(0, listings.size())
                .mapToObj(i -> read.contains(probe(i)) ? listings.get(i) : ignoring(listings.get(i)))
                .toList();
    }

    /**
     * Methods such as {@code with}, {@code drop} and {@code join} mean all other columns, but their SQL lists the known ones, so a probe
     * would go unread. They are recognised by that SQL, because stored definitions cannot gain a marker.
     */
    static boolean mayListAllColumns(Definition definition) {
        return definition instanceof Definition.Select select
                && select.tables().stream()
                        .map(Definition.Alias::name)
                        .anyMatch(table -> table.equals("left table")
                                || (table.equals("this table")
                                        && !select.sql().contains(" GROUP BY ")
                                        && PLAIN_COLUMN.matcher(select.sql()).find()));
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

    private static TableSource.Listing ignoring(TableSource.Listing listing) {
        return new TableSource.Listing(
                listing.facts(),
                listing.partitions().stream()
                        .map(partition -> partition.ignoringUnknownColumns().orElse(partition))
                        .toList(),
                listing.pathColumns());
    }
}
