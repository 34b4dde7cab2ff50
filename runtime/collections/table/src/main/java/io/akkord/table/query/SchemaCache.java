package io.akkord.table.query;

import io.akkord.api.Session;
import io.akkord.api.internal.Recorded;
import io.akkord.table.schema.Column;
import io.akkord.table.value.Names;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Caches what is known about the columns of a table. To ask costs a graph, so tables with the same columns share it. Each run of a
 * task has a cache of its own, because its calls must not depend on what its process has asked before. For any thread.
 */
public final class SchemaCache {
    private final Known given;
    private final Known ofProgram;
    private final Map<Session, Known> ofRuns = Collections.synchronizedMap(new WeakHashMap<>(0));

    private static final class Known {
        volatile @Nullable List<String> names;
        volatile @Nullable List<Column> columns;
        volatile @Nullable List<Column> sampled;

        Known(@Nullable List<String> names, @Nullable List<Column> columns) {
            this.names = names;
            this.columns = columns;
        }

        Known copy() {
            return new Known(names, columns);
        }
    }

    private SchemaCache(Known given) {
        this.given = given;
        this.ofProgram = given.copy();
    }

    public static SchemaCache of(Relation relation) {
        if (relation instanceof Relation.Narrowable rows) {
            return of(rows.whole());
        }
        return new SchemaCache(new Known(
                null,
                relation instanceof Relation.Computed computed
                        ? computed.facts().columns()
                        : null));
    }

    public static SchemaCache ofNames(List<String> names) {
        return new SchemaCache(new Known(names, null));
    }

    private Known known() {
        return Recorded.mayChangeCalls() ? ofRuns.computeIfAbsent(Session.current(), run -> given.copy()) : ofProgram;
    }

    public List<Column> columns(Supplier<List<Column>> ask) {
        Known known = known();
        List<Column> columns = known.columns;
        if (columns == null) {
            columns = List.copyOf(ask.get());
            known.columns = columns;
        }
        return columns;
    }

    public List<Column> sampled(Supplier<List<Column>> ask) {
        Known known = known();
        List<Column> columns = known.columns == null ? known.sampled : known.columns;
        if (columns == null) {
            columns = List.copyOf(ask.get());
            known.sampled = columns;
        }
        return columns;
    }

    public List<String> names(Supplier<List<Column>> ask) {
        Known known = known();
        List<String> names = known.names;
        if (names == null) {
            names = Names.of(ask.get());
            known.names = names;
        }
        return names;
    }
}
