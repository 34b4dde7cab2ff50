package io.akkord.table.internal.statement;

import io.akkord.table.CachedTable;
import io.akkord.table.SqlScript;
import io.akkord.table.Table;
import io.akkord.table.Tables;
import io.akkord.table.schema.TableException;
import io.akkord.table.source.sql.DynamicPivot;
import io.akkord.table.source.sql.SqlTokens;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The views, tables, macros and time zone of a {@link SqlSession}. A view keeps the views that it was made of, and sees the current
 * tables and macros. So views and macros are kept as texts, and resolved again after a change. For one thread at a time.
 */
final class Catalog implements AutoCloseable {

    /** A query with its values, and the views that it mentioned when it was written. */
    private record View(String sql, List<@Nullable Object> values, Map<String, View> views) {}

    private final Map<String, View> views = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final Map<String, CachedTable> stored = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final Map<String, String> macros = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

    private final IdentityHashMap<View, Table> resolvedViews = new IdentityHashMap<>();
    private final Set<String> resolvedMacros = new HashSet<>();
    private final Set<String> macrosInProgress = new HashSet<>();

    private Tables withoutMacros;
    private Tables withResolvedMacros;

    Catalog(Tables tables) {
        this.withoutMacros = tables;
        this.withResolvedMacros = tables;
    }

    void setTimeZone(ZoneId zone) {
        withoutMacros = withoutMacros.withTimeZone(zone);
        invalidate();
    }

    Set<String> names(SqlSession.Kind kind) {
        return switch (kind) {
            case VIEW -> views.keySet();
            case TABLE -> stored.keySet();
            case MACRO -> macros.keySet();
        };
    }

    Table query(String sql, List<@Nullable Object> values) {
        // The columns of such a view change with its files.
        if (resolvedViews.keySet().stream()
                .anyMatch(view -> DynamicPivot.firstIn(view.sql).isPresent())) {
            invalidate();
        }
        return parse(view(sql, values));
    }

    void createView(String name, String sql, List<@Nullable Object> values) {
        View view = view(sql, values);
        // What is wrong with it is said now, not by each query that uses it.
        resolve(view).schema();
        if (views.put(name, view) != null) {
            invalidate();
        }
    }

    void createTable(String name, Table rows) {
        discard(stored.put(name, rows.cache()));
    }

    void createMacro(String name, String definition) {
        String former = macros.put(name, definition);
        if (former != null) {
            invalidate();
        }
        try {
            resolveMacro(name);
        } catch (RuntimeException refused) {
            macros.compute(name, (any, rejected) -> former);
            throw refused;
        }
    }

    void drop(SqlSession.Kind kind, String name) {
        CachedTable table = kind == SqlSession.Kind.TABLE ? stored.get(name) : null;
        names(kind).remove(name);
        discard(table);
    }

    private void discard(@Nullable CachedTable table) {
        invalidate();
        if (table != null) {
            table.close();
        }
    }

    private void invalidate() {
        resolvedViews.clear();
        resolvedMacros.clear();
        withResolvedMacros = withoutMacros;
    }

    private View view(String sql, List<@Nullable Object> values) {
        Map<String, View> mentioned = new HashMap<>(views);
        mentioned.keySet().removeIf(Predicate.not(new SqlTokens(sql)::mayRead));
        return new View(sql, values, mentioned);
    }

    private Table resolve(View view) {
        Table table = resolvedViews.get(view);
        if (table == null) {
            table = parse(view);
            resolvedViews.put(view, table);
        }
        return table;
    }

    /** A query takes only the values that it uses, so they are numbered anew. */
    private Table parse(View query) {
        Map<String, Table> inputs = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        inputs.putAll(stored);
        query.views.forEach((name, view) -> inputs.put(name, resolve(view)));
        macrosCalledBy(query.sql).forEach(this::resolveMacro);
        List<Integer> used = SqlScript.placeholders(query.sql);
        if (!used.isEmpty() && used.get(used.size() - 1) >= query.values.size()) {
            throw new TableException("{" + used.get(used.size() - 1) + "} has no value");
        }
        return withResolvedMacros.sql(
                SqlScript.replace(query.sql, number -> "{" + used.indexOf(number) + "}"),
                inputs,
                used.stream().map(query.values::get).toArray());
    }

    private Stream<String> macrosCalledBy(String sql) {
        return macros.keySet().stream().filter(new SqlTokens(sql)::mayCall);
    }

    private void resolveMacro(String name) {
        if (resolvedMacros.contains(name)) {
            return;
        }
        if (!macrosInProgress.add(name)) {
            throw new TableException("the macro " + name + " would call itself; use WITH RECURSIVE for a recursion");
        }
        try {
            String definition = Objects.requireNonNull(macros.get(name));
            macrosCalledBy(definition)
                    .filter(other -> !other.equalsIgnoreCase(name))
                    .forEach(this::resolveMacro);
            Map<String, Table> inputs = new HashMap<>(stored);
            view(definition, List.of()).views.forEach((table, view) -> {
                // A view that calls the macro cannot be its input, so that name in its body is a column's.
                if (!callsMacroInProgress(view)) {
                    inputs.put(table, resolve(view));
                }
            });
            withResolvedMacros = withResolvedMacros.withMacro(definition, inputs);
            resolvedMacros.add(name);
        } finally {
            macrosInProgress.remove(name);
        }
    }

    private boolean callsMacroInProgress(View view) {
        return macrosInProgress.stream().anyMatch(new SqlTokens(view.sql)::mayCall)
                || view.views.values().stream().anyMatch(this::callsMacroInProgress);
    }

    /** Deletes the stored tables, also in a thread that was interrupted. */
    @Override
    public void close() {
        boolean wasInterrupted = Thread.interrupted();
        try {
            List.copyOf(stored.keySet()).forEach(name -> drop(SqlSession.Kind.TABLE, name));
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
