package io.akkord.table.source.file;

import io.akkord.storage.StoredFile;
import io.akkord.table.engine.Sql;
import io.akkord.table.engine.Workspace;
import io.akkord.table.internal.scan.Value;
import io.akkord.table.schema.TableException;
import io.akkord.table.value.SqlType;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Merges the types that a column has in different files, as DuckDB does, and reports a merge that is more than a widening. */
public final class DriftedTypes {
    /** The type of a column that a file declares to be always null. */
    public static final SqlType NO_TYPE = SqlType.scalar("\"NULL\"");

    /** A column, and the first file in which it has this type. */
    public record Typed(String name, SqlType type, StoredFile file) {}

    private final Workspace workspace;
    private final boolean unionByName;
    private final boolean hasTypesOption;
    private final Map<String, String> guesses = new LinkedHashMap<>();

    /** @param hasTypesOption whether the format has the option {@code types}, so that messages can advise it */
    public DriftedTypes(Workspace workspace, boolean unionByName, boolean hasTypesOption) {
        this.workspace = workspace;
        this.unionByName = unionByName;
        this.hasTypesOption = hasTypesOption;
    }

    public List<String> guesses() {
        return List.copyOf(guesses.values());
    }

    /** Whether a plain cast keeps every value. */
    public static boolean holds(SqlType wide, SqlType narrow) {
        return narrow.equals(NO_TYPE) || Value.survivesCast(narrow.toString(), wide.toString());
    }

    public Typed merge(Typed known, Typed other) throws SQLException {
        if (known.type.equals(other.type)) {
            return known;
        }
        String drift = "column %s is %s in %s, but %s in %s"
                .formatted(
                        ColumnNames.quoted(known.name),
                        known.type,
                        FileSet.shown(known.file),
                        other.type,
                        FileSet.shown(other.file));
        SqlType type = merge(known.type, other.type, drift);
        if (!holds(type, known.type) || !holds(type, other.type) || hasZone(known.type) != hasZone(other.type)) {
            guesses.put(
                    known.name,
                    drift + ", so it is read as " + type + (hasTypesOption ? "; to override, set types" : ""));
        }
        return type.equals(known.type) ? known : new Typed(known.name, type, other.file);
    }

    private static boolean hasZone(SqlType type) {
        return Value.isTime(type.text()) && type.text().contains("Z");
    }

    private SqlType merge(SqlType one, SqlType other, String drift) throws SQLException {
        if (one.equals(other) || one.equals(NO_TYPE) || other.equals(NO_TYPE)) {
            return one.equals(NO_TYPE) ? other : one;
        }
        if (one.kind() == other.kind() && one.kind() != SqlType.Kind.SCALAR) {
            return mergeChildren(one, other, drift);
        }
        if (!unionByName
                && !(one.isNumber() && other.isNumber())
                && !(Value.isTime(one.text()) && Value.isTime(other.text()))) {
            throw new TableException(
                    "The " + drift + (hasTypesOption ? "; give its type with the option types, or" : ";")
                            + " set union_by_name = true to have a type chosen");
        }
        return SqlType.parse(workspace
                .describe("SELECT " + Sql.cast("NULL", one.toString()) + " UNION ALL SELECT "
                        + Sql.cast("NULL", other.toString()))
                .get(0)
                .type());
    }

    private SqlType mergeChildren(SqlType one, SqlType other, String drift) throws SQLException {
        List<String> names = new ArrayList<>(one.names());
        List<SqlType> children = new ArrayList<>(one.children());
        Map<String, Integer> byName = ColumnNames.positions(names);
        for (int i = 0; i < other.children().size(); i++) {
            int position = names.isEmpty()
                    ? i
                    : byName.getOrDefault(ColumnNames.key(other.names().get(i)), -1);
            if (position < 0) {
                names.add(other.names().get(i));
                children.add(other.child(i));
            } else {
                children.set(position, merge(children.get(position), other.child(i), drift));
            }
        }
        return SqlType.nested(one.kind(), names, children);
    }
}
