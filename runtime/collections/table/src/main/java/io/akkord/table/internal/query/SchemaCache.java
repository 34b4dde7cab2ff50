package io.akkord.table.internal.query;

import io.akkord.api.Session;
import io.akkord.api.internal.Recorded;
import io.akkord.table.internal.query.Heading.SourceColumns;
import io.akkord.table.internal.value.Names;
import io.akkord.table.schema.Column;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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

    /** Guarded by itself, but not while a question is asked. */
    private static final class Known {
        volatile @Nullable List<String> names;
        volatile @Nullable List<Column> columns;
        volatile @Nullable List<Column> sampled;
        volatile Set<SourceColumns> basis;

        Known(@Nullable List<String> names, @Nullable List<Column> columns, Set<SourceColumns> basis) {
            this.names = names;
            this.columns = columns;
            this.basis = basis;
        }

        Known copy() {
            return new Known(names, columns, basis);
        }

        synchronized List<Column> learn(Heading heading, boolean isSample) {
            Set<SourceColumns> all = new HashSet<>(basis);
            all.addAll(heading.basis());
            basis = Set.copyOf(all);
            if (isSample) {
                sampled = heading.columns();
            } else {
                columns = heading.columns();
            }
            return heading.columns();
        }

        synchronized void forget() {
            names = null;
            columns = null;
            sampled = null;
            basis = Set.of();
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
                        : null,
                Set.of()));
    }

    public static SchemaCache ofNames(List<String> names) {
        return new SchemaCache(new Known(names, null, Set.of()));
    }

    /** Returns a copy whose knowledge was derived from these columns of sources. */
    public SchemaCache basedOn(Set<SourceColumns> basis) {
        return new SchemaCache(new Known(given.names, given.columns, basis));
    }

    private Known known() {
        return Recorded.recordsCollections()
                ? ofRuns.computeIfAbsent(Session.current(), run -> given.copy())
                : ofProgram;
    }

    /** Returns the columns of sources from which the cached answers follow. */
    public Set<SourceColumns> basis() {
        return known().basis;
    }

    /** Drops the answers if a source may have changed them, and returns whether there were such answers. */
    public boolean forget() {
        Known known = known();
        boolean mayBeStale = !known.basis.isEmpty() && Derivation.mayAskAgain();
        if (mayBeStale) {
            known.forget();
        }
        return mayBeStale;
    }

    public List<Column> columns(Supplier<Query> ask) {
        Known known = known();
        List<Column> columns = known.columns;
        return columns == null ? known.learn(Heading.of(ask.get()), false) : columns;
    }

    public List<Column> sampled(Supplier<Query> ask) {
        Known known = known();
        return types(known).orElseGet(() -> known.learn(Heading.of(ask.get()), true));
    }

    private static Optional<List<Column>> types(Known known) {
        return Optional.ofNullable(known.columns).or(() -> Optional.ofNullable(known.sampled));
    }

    public List<String> names(Supplier<Query> ask) {
        List<String> names = known().names;
        return names == null ? Names.of(sampled(ask)) : names;
    }

    /** Describes the columns as they were last seen, without asking. */
    public Optional<List<String>> described() {
        return types(ofProgram)
                .map(columns -> columns.stream().map(Column::toString).toList())
                .or(() -> Optional.ofNullable(ofProgram.names));
    }
}
