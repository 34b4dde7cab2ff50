package io.akkord.table.internal.scan;

import io.akkord.table.internal.engine.Partition;
import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.internal.source.TableFacts;
import io.akkord.table.internal.source.TableSource;
import io.akkord.table.schema.Column;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;

/** A source that lists only what a query needs. It serves one plan in one thread, and sees one version of its data throughout. */
public interface PrunableSource {
    /** Returns the columns as far as they are cheap to find, to make a first plan. Its partitions are never read. */
    TableSource.Listing outline() throws IOException, SQLException;

    /** The columns may have wider types than those of the outline. */
    TableSource.Listing list(Pushdown pushdown) throws IOException, SQLException;

    /** Takes the place of a source's partitions on the way to the planner, which lists the source when it knows the query. */
    interface Deferred extends Partition {
        /** @param workspace stays open for as long as the source is used */
        PrunableSource source(Workspace workspace, long partitionBytes) throws IOException, SQLException;

        default TableSource.Listing listing() {
            return new TableSource.Listing(
                    new TableFacts("", List.of(), 0, List.of(), false, List.of()), List.of(this), 0);
        }

        @Override
        default String open(Workspace workspace, List<Column> columns, Set<Integer> needed) {
            throw new IllegalStateException("The partitions of this source are known only when a query is planned");
        }
    }
}
