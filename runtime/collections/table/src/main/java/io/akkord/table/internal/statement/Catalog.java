package io.akkord.table.internal.statement;

import io.akkord.table.CachedTable;
import io.akkord.table.Table;
import io.akkord.table.Tables;
import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.query.Chance;
import io.akkord.table.internal.query.QueryErrors;
import io.akkord.table.internal.source.sql.DynamicPivot;
import io.akkord.table.internal.source.sql.SqlScript;
import io.akkord.table.internal.source.sql.SqlTokens;
import io.akkord.table.schema.Column;
import io.akkord.table.schema.TableException;
import java.lang.System.Logger.Level;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The views, tables, macros and time zone of a {@link SqlSession}. A view keeps the views that it was made of, and sees the current
 * tables and macros. So views and macros are kept as texts, and resolved again after a change. For one thread at a time.
 */
final class Catalog implements AutoCloseable {

    private static final List<String> QUALIFIERS = List.of(
            "",
            InformationSchema.SCHEMA + ".",
            InformationSchema.CATALOG + ".",
            InformationSchema.CATALOG + "." + InformationSchema.SCHEMA + ".");

    /** A query with its values, and the views that it mentioned when it was written. */
    private record View(String sql, List<@Nullable Object> values, Map<String, View> views) {}

    /** The state at one moment, to which the catalog can return until it is released. */
    final class Definitions {
        private final Map<String, View> formerViews = Map.copyOf(views);
        private final Map<String, CachedTable> formerTables = Map.copyOf(stored);
        private final Map<String, String> formerMacros = Map.copyOf(macros);
        private final Tables formerBase = withoutMacros;

        void restore() {
            dropped.addAll(stored.values());
            replace(views, formerViews);
            replace(stored, formerTables);
            replace(macros, formerMacros);
            withoutMacros = formerBase;
            dropped.removeAll(Set.copyOf(stored.values()));
            discard(null);
        }

        void release() {
            saved.remove(this);
            closeDropped();
        }
    }

    private final Map<String, View> views = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final Map<String, CachedTable> stored = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final Map<String, String> macros = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

    private final IdentityHashMap<View, Table> resolvedViews = new IdentityHashMap<>();
    private final Set<String> resolvedMacros = new HashSet<>();
    private final Set<String> macrosInProgress = new HashSet<>();

    private final List<Definitions> saved = new ArrayList<>();

    /** Dropped tables keep their rows while a saved state has them. */
    private final Set<CachedTable> dropped = new LinkedHashSet<>();

    private boolean checksDefinitions = true;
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

    /** Unless a view or a macro is checked when it is created, only the queries that use it report what is wrong with it. */
    void checkDefinitions(boolean isEnabled) {
        checksDefinitions = isEnabled;
    }

    Set<String> names(SqlSession.Kind kind) {
        return switch (kind) {
            case VIEW -> views.keySet();
            case TABLE -> stored.keySet();
            case MACRO -> macros.keySet();
        };
    }

    Table query(String sql, List<@Nullable Object> values) {
        if (resolvedViews.keySet().stream().anyMatch(this::changes)) {
            invalidate();
        }
        return parse(view(sql, values));
    }

    /** The columns of a pivot change with its files, and each statement draws its own random values from a view. */
    private boolean changes(View view) {
        return DynamicPivot.firstIn(view.sql).isPresent()
                || Stream.concat(Stream.of(view.sql), macros.values().stream())
                        .anyMatch(text -> !Chance.in(text).isEmpty());
    }

    void createView(String name, String sql, List<@Nullable Object> values) {
        View view = view(sql, values);
        if (TableMentions.in(sql).stream()
                .anyMatch(table -> InformationSchema.tableNamed(table).isPresent())) {
            throw new TableException("a view cannot read information_schema; query it directly, or use create table");
        }
        if (checksDefinitions) {
            resolve(view).schema();
        }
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
            if (checksDefinitions) {
                resolveMacro(name);
            }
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
            dropped.add(table);
        }
        closeDropped();
    }

    private void closeDropped() {
        for (CachedTable table : List.copyOf(dropped)) {
            if (saved.stream().noneMatch(state -> state.formerTables.containsValue(table))) {
                dropped.remove(table);
                table.close();
            }
        }
    }

    Definitions save() {
        Definitions state = new Definitions();
        saved.add(state);
        return state;
    }

    private static <T> void replace(Map<String, T> entries, Map<String, T> others) {
        entries.clear();
        entries.putAll(others);
    }

    private void invalidate() {
        resolvedViews.clear();
        resolvedMacros.clear();
        withResolvedMacros = withoutMacros;
    }

    private View view(String sql, List<@Nullable Object> values) {
        return new View(sql, values, mentionedIn(sql, views));
    }

    /** Returns the entries that a text may read, with the qualifiers that it gives their names. */
    private static <T> Map<String, T> mentionedIn(String sql, Map<String, T> entries) {
        Set<String> mentions = TableMentions.in(sql);
        Map<String, T> mentioned = new HashMap<>();
        entries.forEach((name, entry) -> QUALIFIERS.stream()
                .map(qualifier -> qualifier + name)
                .filter(mentions::contains)
                .forEach(qualified -> mentioned.put(qualified, entry)));
        return mentioned;
    }

    private InformationSchema informationSchema() {
        Map<String, String> texts = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        views.forEach((name, view) -> texts.put(name, view.sql));
        return new InformationSchema(List.copyOf(stored.keySet()), texts, this::columnsUnlessBroken);
    }

    private List<Column> columnsUnlessBroken(String table) {
        try {
            return query("FROM " + Sql.name(table), List.of()).schema();
        } catch (TableException broken) {
            if (QueryErrors.isUnreachable(broken)) {
                throw new TableException(
                        "the columns of the view " + table + " are unknown, because its files cannot be read: "
                                + broken.getMessage() + "; try again when they can, or drop the view",
                        broken);
            }
            System.getLogger(Catalog.class.getName())
                    .log(Level.WARNING, "The columns of {0} are not listed: {1}", table, broken.getMessage());
            return List.of();
        }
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
        inputs.putAll(mentionedIn(query.sql, stored));
        for (String name : TableMentions.in(query.sql)) {
            InformationSchema.tableNamed(name)
                    .ifPresent(table -> inputs.put(
                            name, withoutMacros.sql(informationSchema().query(table))));
        }
        query.views.forEach((name, view) -> inputs.put(name, resolve(view)));
        macrosCalledBy(query.sql).forEach(this::resolveMacro);
        List<Integer> used = SqlScript.placeholders(query.sql);
        if (!used.isEmpty() && used.getLast() >= query.values.size()) {
            throw new TableException("{" + used.getLast() + "} has no value");
        }
        return withResolvedMacros.sql(
                SqlScript.replace(query.sql, number -> "{" + used.indexOf(number) + "}"),
                inputs,
                used.stream().map(query.values::get).toArray());
    }

    /** Returns tables that know the time zone and the macros that a statement calls. */
    Tables withMacrosOf(String statement) {
        macrosCalledBy(statement).forEach(this::resolveMacro);
        return withResolvedMacros;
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
            Map<String, Table> inputs = new HashMap<>(mentionedIn(definition, stored));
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
            saved.clear();
            closeDropped();
            List.copyOf(stored.keySet()).forEach(name -> drop(SqlSession.Kind.TABLE, name));
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
