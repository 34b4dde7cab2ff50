package io.akkord.table;

import io.akkord.api.Task;
import io.akkord.api.internal.Recorded;
import io.akkord.table.internal.engine.Binding;
import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.function.MacroBinding;
import io.akkord.table.internal.query.Chance;
import io.akkord.table.internal.query.ColumnUse;
import io.akkord.table.internal.query.Notices;
import io.akkord.table.internal.query.Relation;
import io.akkord.table.internal.query.Runner;
import io.akkord.table.internal.query.SqlContext;
import io.akkord.table.internal.source.sql.DynamicPivot;
import io.akkord.table.internal.source.sql.FileReferences;
import io.akkord.table.internal.source.sql.MacroText;
import io.akkord.table.internal.source.sql.SignedLiterals;
import io.akkord.table.internal.source.sql.SqlScript;
import io.akkord.table.internal.source.sql.VirtualColumns;
import io.akkord.table.internal.value.TimeZoneBinding;
import io.akkord.table.schema.TableException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Turns the SQL text of a user into a relation or a macro: finds its tables, its files and the values of its pivots. */
record SqlResolver(Runner runner) {

    Table query(String text, Map<String, ? extends Table> tables, @Nullable Object[] arguments) {
        Map<String, Relation> inputs = new HashMap<>(runner.rejects()
                .tables(name -> SqlScript.mayName(text, name)
                        && tables.keySet().stream().noneMatch(name::equalsIgnoreCase)));
        tables.forEach((name, table) -> inputs.put(name, table.relation));
        inputs.keySet().removeIf(name -> !SqlScript.mayName(text, name));
        List<BoundSql> filled = new ArrayList<>();
        for (Object argument : arguments) {
            if (argument instanceof Table table) {
                String name = "{" + filled.size() + "}";
                inputs.put(name, table.relation);
                filled.add(BoundSql.of(Sql.name(name)));
            } else {
                filled.add(BoundSql.argument(argument));
            }
        }
        return withFiles(text, withPivotValues(BoundSql.filled(text, filled), inputs), inputs, List.of());
    }

    private BoundSql withPivotValues(BoundSql query, Map<String, Relation> inputs) {
        DynamicPivot pivot = DynamicPivot.firstIn(query.sql()).orElse(null);
        if (pivot == null) {
            return query;
        }
        List<String> texts = valuesOf(pivot, query, inputs);
        // Random values that decide the columns would make the main query lose rows.
        if (!Chance.in(pivot.valuesQuery()).isEmpty()
                && Recorded.patched("the second draw of a pivot's values")
                && !valuesOf(pivot, query, inputs).equals(texts)) {
            throw new TableException(
                    "the values of " + pivot.column() + " that PIVOT finds depend on chance; list them with ON "
                            + pivot.column() + " IN (...), or store the random rows first");
        }
        DynamicPivot.Values values =
                new DynamicPivot.Values(texts, runner.context().zone().normalized());
        return withPivotValues(new BoundSql(pivot.withValues(values), plus(query.bindings(), values)), inputs);
    }

    private List<String> valuesOf(DynamicPivot pivot, BoundSql query, Map<String, Relation> inputs) {
        Table found = new SqlResolver(runner.forStatement().telling(Notices.to(_ -> {})))
                .withFiles(pivot.valuesQuery(), new BoundSql(pivot.valuesQuery(), query.bindings()), inputs, List.of());
        return found.toList(String.class).stream().distinct().toList();
    }

    /** A virtual column is added only when the query fails without it, because a file or another table may have such a column. */
    private Table withFiles(String text, BoundSql query, Map<String, Relation> named, List<String> virtual) {
        FileReferences files = parse(text, query.sql(), named, virtual);
        runner.labels().parsed(text, files.sql());
        Map<String, Relation> inputs = new HashMap<>(named);
        files.tables().forEach(file -> inputs.put(file.name(), new Relation.Scan(file.source())));
        Relation relation =
                runner.context().table(new BoundSql(files.sql(), query.bindings()).over(inputs, ColumnUse.ANY));
        boolean mayLackOne = !files.tables().isEmpty()
                && VirtualColumns.NAMES.stream()
                        .anyMatch(name -> !virtual.contains(name) && SqlScript.mayName(files.sql(), name));
        if (mayLackOne) {
            try {
                runner.telling(Notices.to(guess -> {})).plan(relation);
            } catch (TableException refused) {
                // Any other error is left to the action, as for all queries.
                Optional<String> missing = VirtualColumns.missingIn(refused).filter(name -> !virtual.contains(name));
                if (missing.isPresent()) {
                    return withFiles(
                            text,
                            query,
                            named,
                            Stream.concat(virtual.stream(), missing.stream()).toList());
                }
            }
        }
        return new Table(runner, relation);
    }

    SqlContext.Macro macro(String definition, Map<String, ? extends Table> tables) {
        MacroText text = MacroText.parse(BoundSql.filled(definition, List.of()).sql());
        Map<String, Relation> inputs = new HashMap<>();
        tables.forEach((name, table) -> inputs.put(name, table.relation));
        inputs.keySet().removeIf(name -> !SqlScript.mayName(definition, name));
        List<String> overloads = new ArrayList<>();
        for (MacroText.Overload overload : text.overloads()) {
            FileReferences files = parse(definition, overload.query(), inputs, List.of());
            String body = files.sql();
            for (FileReferences.Named file : files.tables()) {
                // Every text numbers its files from 1.
                String name = text.name() + "#" + overloads.size() + "#" + file.name();
                body = body.replace(Sql.name(file.name()), Sql.name(name));
                inputs.put(name, new Relation.Scan(file.source()));
            }
            overloads.add(overload.withQuery(body));
        }
        Relation.Select all =
                runner.context().withMacros(new Relation.Select(String.join(", ", overloads), inputs, List.of()));
        List<MacroBinding.TableSchema> schemas = new TreeMap<>(all.tables())
                .entrySet().stream()
                        .map(table -> new MacroBinding.TableSchema(
                                table.getKey(), new Table(runner, table.getValue()).sampledSchema()))
                        .toList();
        List<Binding> bindings = plus(all.bindings(), new MacroBinding(Sql.name(text.name()) + all.sql(), schemas));
        runner.compute(runner.labels().parsing(definition), Task.call(MacroText::check, text.name(), bindings));
        return new SqlContext.Macro(text.name(), bindings, all.tables());
    }

    private FileReferences parse(String text, String sql, Map<String, Relation> named, List<String> virtual) {
        List<Binding> settings =
                new ArrayList<>(TimeZoneBinding.of(runner.context().zone()));
        settings.addAll(runner.context()
                .withMacros(new Relation.Select(sql, Map.of(), List.of()))
                .bindings());
        SignedLiterals sent = SignedLiterals.of(sql);
        return sent.restore(runner.compute(
                runner.labels().parsing(text), FileReferences.in(sent.sql(), named.keySet(), virtual, settings)));
    }

    private static List<Binding> plus(List<Binding> bindings, Binding last) {
        return Stream.concat(bindings.stream(), Stream.of(last)).toList();
    }
}
