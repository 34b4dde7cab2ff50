package io.akkord.table;

import io.akkord.table.query.Relation;
import io.akkord.table.schema.Column;
import io.akkord.table.value.Names;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Caches what is known about the columns of a table. To ask costs a graph, so tables with the same columns share it.
 * For any thread.
 */
final class SchemaCache {
    private volatile @Nullable List<String> names;
    private volatile @Nullable List<Column> columns;
    private volatile @Nullable List<Column> sampled;

    static SchemaCache of(Relation relation) {
        if (relation instanceof Relation.Narrowable rows) {
            return of(rows.whole());
        }
        SchemaCache heading = new SchemaCache();
        heading.columns = relation instanceof Relation.Computed computed
                ? computed.facts().columns()
                : null;
        return heading;
    }

    static SchemaCache ofNames(List<String> names) {
        SchemaCache heading = new SchemaCache();
        heading.names = names;
        return heading;
    }

    List<Column> columns(Supplier<List<Column>> ask) {
        List<Column> known = columns;
        if (known == null) {
            known = List.copyOf(ask.get());
            columns = known;
        }
        return known;
    }

    List<Column> sampled(Supplier<List<Column>> ask) {
        List<Column> known = columns == null ? sampled : columns;
        if (known == null) {
            known = List.copyOf(ask.get());
            sampled = known;
        }
        return known;
    }

    List<String> names(Supplier<List<Column>> ask) {
        List<String> known = names;
        if (known == null) {
            known = Names.of(ask.get());
            names = known;
        }
        return known;
    }
}
