package io.akkord.table.internal.query;

import io.akkord.table.internal.engine.Binding;
import io.akkord.table.internal.source.sql.DynamicPivot;
import io.akkord.table.internal.source.sql.SqlTokens;
import io.akkord.table.internal.value.TimeZoneBinding;
import io.akkord.table.schema.TableException;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The time zone and the macros of a {@link Tables}. */
public record SqlContext(ZoneId zone, List<Macro> macros) {
    public static final SqlContext DEFAULT = new SqlContext(ZoneOffset.UTC, List.of());

    /** What a query needs to call a macro. This includes the needs of the macros that it calls, whose bindings come first. */
    public record Macro(String name, List<Binding> bindings, Map<String, Relation> tables) {}

    public SqlContext with(Macro macro) {
        return new SqlContext(
                zone,
                Stream.concat(
                                macros.stream().filter(other -> !other.name.equalsIgnoreCase(macro.name)),
                                Stream.of(macro))
                        .toList());
    }

    /** Returns the relation of a new table, with its macros and its seed. */
    public Relation.Select table(Relation.Select select) {
        return Seed.addedTo(withMacros(select));
    }

    /** Adds the macros that a query calls, and the tables that these read. */
    public Relation.Select withMacros(Relation.Select select) {
        if (macros.isEmpty()) {
            return select;
        }
        SqlTokens tokens = new SqlTokens(select.sql());
        Set<Binding> bindings = new LinkedHashSet<>(select.bindings());
        Map<String, Relation> tables = new HashMap<>(select.tables());
        for (Macro macro : macros) {
            if (tokens.mayCall(macro.name)) {
                bindings.addAll(macro.bindings);
                macro.tables.forEach((name, table) -> {
                    if (!tables.computeIfAbsent(name, any -> table).equals(table)) {
                        throw new TableException("the macro " + macro.name
                                + " and its query have different tables named " + name + "; rename one");
                    }
                });
            }
        }
        return new Relation.Select(select.sql(), tables, List.copyOf(bindings), select.columnUse());
    }

    private void requireZoneOfPivots(Relation relation, Set<Relation> seen) {
        if (relation instanceof Relation.EachPartition each) {
            requireZoneOfPivots(each.input(), seen);
        } else if (relation instanceof Relation.Select select && seen.add(select)) {
            for (Binding binding : select.bindings()) {
                if (binding instanceof DynamicPivot.Values values
                        && !values.zone().equals(zone.normalized())) {
                    throw new TableException("a PIVOT has found its values in the time zone " + values.zone()
                            + ", but this query runs in " + zone + "; use one zone, or cache() the pivot");
                }
            }
            select.tables().values().forEach(input -> requireZoneOfPivots(input, seen));
        }
    }

    /** Adds the time zone to the result of a query. It then holds for all that the query reads. */
    public Relation applyTo(Relation result) {
        requireZoneOfPivots(result, Collections.newSetFromMap(new IdentityHashMap<>()));
        List<Binding> bindings = new ArrayList<>(TimeZoneBinding.of(zone));
        if (bindings.isEmpty()) {
            return result;
        }
        if (result instanceof Relation.Select select) {
            bindings.addAll(select.bindings());
            return new Relation.Select(select.sql(), select.tables(), bindings, select.columnUse());
        }
        return new Relation.Select("FROM input", Map.of("input", result), bindings, ColumnUse.PASSED_ON);
    }
}
