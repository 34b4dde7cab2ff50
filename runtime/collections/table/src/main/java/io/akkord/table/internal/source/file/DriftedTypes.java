package io.akkord.table.internal.source.file;

import io.akkord.api.internal.Recorded;
import io.akkord.storage.StoredFile;
import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.internal.scan.Value;
import io.akkord.table.internal.value.SqlType;
import io.akkord.table.schema.TableException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Merges the types that a column has in different files, as DuckDB does, and reports a merge that is more than a widening. */
public final class DriftedTypes {
    /** The type of a column that has no value in a file. */
    public static final SqlType NO_TYPE = SqlType.scalar("\"NULL\"");

    /** Ends the guess about a column whose order would mislead. */
    public static final String NUMBERS_AS_TEXT = ", so its numbers are read as text";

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

    /**
     * Returns how the types of a column or a field differ, if the guesses of its table say that some of its texts were numbers.
     *
     * @param path a column, and the fields that lead from it to the values; lists have no part in it
     */
    public static Optional<String> numbersAsText(List<String> path, List<String> guesses) {
        return guesses.stream()
                .filter(guess -> guess.startsWith(subject(path)) && guess.contains(NUMBERS_AS_TEXT))
                .map(guess -> guess.substring(0, guess.lastIndexOf(NUMBERS_AS_TEXT) + NUMBERS_AS_TEXT.length()))
                .findFirst();
    }

    /** Whether a column or a field inside it has such numbers. */
    public static boolean hasNumbersAsText(String column, List<String> guesses) {
        String inside = "field " + ColumnNames.quoted(column) + ".";
        return guesses.stream()
                .anyMatch(guess -> guess.contains(NUMBERS_AS_TEXT)
                        && (guess.startsWith(subject(List.of(column))) || guess.startsWith(inside)));
    }

    /** Whether a query of the library may allow for such columns. A workflow that has made it otherwise must repeat that. */
    public static boolean mayAllowForNumbersAsText() {
        return Recorded.patched("numbers in the text of tables");
    }

    /** Replaces each {@link #NO_TYPE} in a type by what another type has in its place. */
    public static SqlType filled(SqlType open, SqlType other) {
        if (open.kind() == SqlType.Kind.SCALAR || open.kind() != other.kind()) {
            return open.equals(NO_TYPE) ? other : open;
        }
        List<SqlType> children = new ArrayList<>(open.children());
        for (int i = 0; i < other.children().size(); i++) {
            int position = positionIn(open, other, i);
            if (position >= 0) {
                children.set(position, filled(children.get(position), other.child(i)));
            }
        }
        return new SqlType(open.kind(), open.text(), open.names(), List.copyOf(children));
    }

    /** Returns why two types are not merged, and what to do. */
    public Optional<String> refusal(Typed known, Typed other) {
        boolean isRefused = !unionByName && differ(known.type, other.type, (one, two) -> !areRelated(one, two));
        String advice = hasTypesOption
                ? "; choose a type, as in types = {" + Sql.text(known.name) + ": 'VARCHAR'}, or set"
                : "; set";
        return isRefused
                ? Optional.of("The " + drift(known, other) + advice + " union_by_name = true to have a type chosen")
                : Optional.empty();
    }

    /** @throws TableException with the {@link #refusal}, if there is one */
    public Typed merge(Typed known, Typed other) throws SQLException {
        if (known.type.equals(other.type)) {
            return known;
        }
        Optional<String> refusal = refusal(known, other);
        if (refusal.isPresent()) {
            throw new TableException(refusal.get());
        }
        SqlType type = merge(known.type, other.type);
        String advice = hasTypesOption ? "; to override, set types" : "";
        if (changes(known, other, type, (from, to) -> from.isNumber() && to.equals(SqlType.VARCHAR))) {
            guesses.put(known.name, drift(known, other) + NUMBERS_AS_TEXT + advice);
        } else if (changes(known, other, type, (from, to) -> !holds(to, from) || hasZone(from) != hasZone(to))
                && numbersAsText(List.of(known.name), guesses()).isEmpty()) {
            guesses.put(known.name, drift(known, other) + ", so it is read as " + type + advice);
        }
        return type.equals(known.type) ? known : new Typed(known.name, type, other.file);
    }

    /** Begins the guess about a column, or about a field inside it. */
    public static String subject(List<String> path) {
        return (path.size() == 1 ? "column " : "field ")
                + path.stream().map(ColumnNames::quoted).collect(Collectors.joining(".")) + " is ";
    }

    private static String drift(Typed known, Typed other) {
        return subject(List.of(known.name))
                + "%s in %s, but %s in %s"
                        .formatted(known.type, FileSet.shown(known.file), other.type, FileSet.shown(other.file));
    }

    private static boolean areRelated(SqlType one, SqlType other) {
        return (one.kind() == other.kind() && one.kind() != SqlType.Kind.SCALAR)
                || (one.isNumber() && other.isNumber())
                || (Value.isTime(one.text()) && Value.isTime(other.text()));
    }

    private static boolean changes(Typed known, Typed other, SqlType merged, BiPredicate<SqlType, SqlType> how) {
        return differ(known.type, merged, how) || differ(other.type, merged, how);
    }

    /** Whether two types differ in a certain way at a place where both have values, or in the fields of a struct. */
    private static boolean differ(SqlType one, SqlType other, BiPredicate<SqlType, SqlType> how) {
        if (one.equals(other) || one.equals(NO_TYPE) || other.equals(NO_TYPE)) {
            return false;
        }
        if (one.kind() != other.kind() || one.kind() == SqlType.Kind.SCALAR) {
            return how.test(one, other);
        }
        return IntStream.range(0, other.children().size()).anyMatch(i -> {
            int position = positionIn(one, other, i);
            return position < 0 ? how.test(one, other) : differ(one.child(position), other.child(i), how);
        });
    }

    /** Returns which child of a nested type corresponds to a child of another, or -1. */
    private static int positionIn(SqlType one, SqlType other, int child) {
        return one.names().isEmpty()
                ? (child < one.children().size() ? child : -1)
                : ColumnNames.positions(one.names())
                        .getOrDefault(ColumnNames.key(other.names().get(child)), -1);
    }

    private static boolean hasZone(SqlType type) {
        return Value.isTime(type.text()) && type.text().contains("Z");
    }

    private SqlType merge(SqlType one, SqlType other) throws SQLException {
        if (one.equals(other) || one.equals(NO_TYPE) || other.equals(NO_TYPE)) {
            return one.equals(NO_TYPE) ? other : one;
        }
        if (one.kind() == other.kind() && one.kind() != SqlType.Kind.SCALAR) {
            return mergeChildren(one, other);
        }
        return SqlType.parse(workspace
                .describe("SELECT " + Sql.cast("NULL", one.toString()) + " UNION ALL SELECT "
                        + Sql.cast("NULL", other.toString()))
                .get(0)
                .type());
    }

    private SqlType mergeChildren(SqlType one, SqlType other) throws SQLException {
        List<String> names = new ArrayList<>(one.names());
        List<SqlType> children = new ArrayList<>(one.children());
        for (int i = 0; i < other.children().size(); i++) {
            int position = positionIn(one, other, i);
            if (position < 0) {
                names.add(other.names().get(i));
                children.add(other.child(i));
            } else {
                children.set(position, merge(children.get(position), other.child(i)));
            }
        }
        return SqlType.nested(one.kind(), names, children);
    }
}
