package io.akkord.table.internal.plan;

import io.akkord.table.internal.engine.Binding;
import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.internal.scan.PrunableSource;
import io.akkord.table.internal.scan.Pushdown;
import io.akkord.table.internal.source.TableSource;
import io.akkord.table.internal.value.TimeZoneBinding;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The listings of a query's sources. A {@link PrunableSource} is listed by what a plan needs of it, and the query is planned again
 * with the real sizes and types, until a plan needs nothing that its listings lack. That usually takes two plans. What is needed
 * only grows, so it ends.
 */
final class Listings implements AutoCloseable {
    private final List<TableSource.Listing> current;
    private final Map<Integer, PrunableSource> prunable = new TreeMap<>();
    private final Map<Integer, Pushdown> applied = new HashMap<>();
    private @Nullable Workspace workspace;

    Listings(List<TableSource.Listing> given) {
        this.current = new ArrayList<>(given);
    }

    /** @param bindings of the query, whose time zone holds for the conditions on partition keys */
    void openDeferred(long partitionBytes, List<Binding> bindings) throws SQLException, IOException {
        for (int i = 0; i < current.size(); i++) {
            if (current.get(i).partitions().getFirst() instanceof PrunableSource.Deferred deferred) {
                if (workspace == null) {
                    workspace = Workspace.open();
                    for (Binding binding : bindings) {
                        if (binding instanceof TimeZoneBinding) {
                            binding.bind(workspace);
                        }
                    }
                }
                PrunableSource source = deferred.source(workspace, partitionBytes);
                prunable.put(i, source);
                current.set(i, source.outline());
            }
        }
    }

    List<TableSource.Listing> current() {
        return List.copyOf(current);
    }

    /** Lists what is needed of each source, by the place of its listing, and returns whether any listing has changed. */
    boolean cover(IntFunction<Pushdown> needed) throws SQLException, IOException {
        boolean hasChanged = false;
        for (Map.Entry<Integer, PrunableSource> source : prunable.entrySet()) {
            int place = source.getKey();
            Pushdown before = applied.get(place);
            Pushdown now = applied.merge(place, needed.apply(place), Pushdown::union);
            if (!now.equals(before)) {
                TableSource.Listing listing = source.getValue().list(now);
                TableSource.Listing former = current.set(place, listing);
                hasChanged |= !listing.facts().equals(former.facts())
                        || listing.partitions().size() != former.partitions().size();
            }
        }
        return hasChanged;
    }

    @Override
    public void close() throws SQLException, IOException {
        if (workspace != null) {
            workspace.close();
        }
    }
}
