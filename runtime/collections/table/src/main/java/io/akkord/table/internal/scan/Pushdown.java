package io.akkord.table.internal.scan;

import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.schema.Column;
import io.akkord.table.schema.TableException;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** What a query needs of one source, over all the places where it reads it. */
public record Pushdown(Set<Scan> scans) {
    public static final Pushdown EVERYTHING = new Pushdown(Set.of(new Scan(List.of(), Optional.empty())));

    private static final int KEYS_A_QUERY = 1_000;

    /** A part of a WHERE clause that must hold, as SQL over these columns and as far as a filter can express it. */
    public record Term(String sql, Set<Column> columns, Filter filter) {}

    /** @param limit present only without terms */
    public record Scan(List<Term> terms, Optional<Long> limit) {}

    public Pushdown union(Pushdown other) {
        Set<Scan> both = new LinkedHashSet<>(scans);
        both.addAll(other.scans);
        return new Pushdown(both);
    }

    public Selection selection() {
        return new Selection(
                Filter.or(scans.stream()
                        .filter(scan -> scan.limit.isEmpty())
                        .map(scan ->
                                Filter.and(scan.terms.stream().map(Term::filter).toList()))
                        .toList()),
                scans.stream().mapToLong(scan -> scan.limit.orElse(0L)).max().orElse(0));
    }

    /**
     * Leaves out the files whose partition keys fail the query's conditions. The engine evaluates these, so they may be any expression.
     *
     * @param values the keys of a file as SQL
     */
    public <T> List<T> matchingKeys(
            List<T> files, List<Column> keys, Function<T, List<String>> values, Workspace workspace) {
        List<String> conditions = scans.stream()
                .map(scan -> scan.terms.stream()
                        .filter(term -> keys.containsAll(term.columns))
                        .map(term -> "(" + term.sql + ")")
                        .collect(Collectors.joining(" AND ")))
                .toList();
        if (keys.isEmpty() || conditions.isEmpty() || conditions.contains("")) {
            return files;
        }
        List<List<String>> distinct = files.stream().map(values).distinct().toList();
        Set<List<String>> wanted = new HashSet<>();
        for (int from = 0; from < distinct.size(); from += KEYS_A_QUERY) {
            List<List<String>> batch = distinct.subList(from, Math.min(distinct.size(), from + KEYS_A_QUERY));
            String query = "SELECT \"#\" FROM (VALUES %s) keys(\"#\", %s) WHERE %s"
                    .formatted(
                            Sql.list(batch.size(), i -> "(" + i + ", " + String.join(", ", batch.get(i)) + ")"),
                            Sql.list(keys, key -> Sql.name(nameOf(key))),
                            String.join(" OR ", conditions));
            try {
                wanted.addAll(workspace.query(query, row -> batch.get(row.getInt(1))));
            } catch (SQLException | TableException undecided) {
                // Another condition may guard the one that fails here, so the query itself has to decide.
                wanted.addAll(batch);
            }
        }
        return files.stream()
                .filter(file -> wanted.contains(values.apply(file)))
                .toList();
    }

    /** What the SQL of a term calls a column. */
    private static String nameOf(Column column) {
        return column.name() + "#0";
    }
}
