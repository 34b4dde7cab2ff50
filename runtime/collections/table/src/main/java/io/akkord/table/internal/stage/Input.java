package io.akkord.table.internal.stage;

import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.internal.scan.Selection;
import io.akkord.table.schema.TableException;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A table in the query of a stage. For tasks that are not among its readers it is empty: so each side of a union has tasks of its own.
 *
 * @param picks its columns
 * @param pathConditions that the query has on columns from paths; a file that fails one is not read
 * @param slices what each reader gets, if that is not the bucket or partition with its own number
 * @param keyFilters like the path conditions, but they compare with the join keys of other inputs of the stage
 * @param selection the rows that the whole query needs of a database
 */
public record Input(
        String name,
        Origin origin,
        List<Pick> picks,
        List<String> pathConditions,
        Share share,
        int firstReader,
        int readers,
        Optional<List<Slice>> slices,
        Optional<List<String>> keyFilters,
        Optional<Selection> selection) {

    public Input(
            String name,
            Origin origin,
            List<Pick> picks,
            List<String> pathConditions,
            Share share,
            int firstReader,
            int readers) {
        this(
                name,
                origin,
                picks,
                pathConditions,
                share,
                firstReader,
                readers,
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }
    /** What the n-th reader gets. */
    public enum Share {
        /** The n-th partition. */
        PARTITION,
        /** The n-th bucket of each partition. */
        BUCKET,
        /** All rows, in their order. */
        ALL
    }

    /** A column of the origin, by its number, and what the query calls it. */
    public record Pick(int column, String name) {}

    /** How many partitions or buckets a task gets. */
    public int piecesFor(int task) {
        if (task < firstReader || task >= firstReader + readers) {
            return 0;
        }
        if (slices.isPresent()) {
            return slices.get().get(task - firstReader).pieces();
        }
        return share == Share.PARTITION ? 1 : origin.partitions();
    }

    /** Returns the numbers of the partitions that a reader gets by {@link Share#PARTITION}. */
    public IntStream partitionsOf(int reader) {
        return slices.map(all -> all.get(reader))
                .map(slice -> IntStream.range(slice.firstWriter(), slice.endWriter()))
                .orElseGet(() -> IntStream.of(reader));
    }

    /** The same, read whole by each of so many tasks. */
    public Input wholeFor(int tasks) {
        if (share == Share.BUCKET) {
            throw new IllegalStateException("an exchange cannot be read whole");
        }
        return new Input(
                name, origin, picks, pathConditions, Share.ALL, 0, tasks, Optional.empty(), keyFilters, selection);
    }

    /** The same, with so many other tasks before its readers. */
    public Input behind(int tasks) {
        return new Input(
                name,
                origin,
                picks,
                pathConditions,
                share,
                firstReader + tasks,
                readers,
                slices,
                keyFilters,
                selection);
    }

    /** What the query calls those of its columns whose values are from paths. */
    public List<String> pathNames() {
        return picks.stream()
                .filter(pick -> pick.column() >= origin.ownColumns())
                .map(Pick::name)
                .toList();
    }

    public Input withPathConditions(List<String> conditions) {
        return new Input(name, origin, picks, conditions, share, firstReader, readers, slices, keyFilters, selection);
    }

    /** The same exchange with one reader for each slice. */
    public Input inSlices(List<Slice> each) {
        return new Input(
                name,
                origin,
                picks,
                pathConditions,
                share,
                firstReader,
                each.size(),
                Optional.of(each),
                keyFilters,
                selection);
    }

    public Input withKeyFilter(String condition) {
        List<String> all = Stream.concat(keyFilters.orElse(List.of()).stream(), Stream.of(condition))
                .toList();
        return new Input(
                name, origin, picks, pathConditions, share, firstReader, readers, slices, Optional.of(all), selection);
    }

    public Input withSelection(Selection rows) {
        return new Input(
                name,
                origin,
                picks,
                pathConditions,
                share,
                firstReader,
                readers,
                slices,
                keyFilters,
                Optional.of(rows));
    }

    /** Tests the values in the path of a file against the conditions, of which there must be some. */
    public Predicate<List<String>> wantedPaths(Workspace workspace) {
        return wantedPaths(workspace, List.of(), pathConditions);
    }

    /**
     * The same for the key filters.
     *
     * @param tables the definitions of the inputs that have none
     */
    Predicate<List<String>> pathsWithPartners(Workspace workspace, List<String> tables) {
        return wantedPaths(workspace, tables, keyFilters.orElseThrow());
    }

    private Predicate<List<String>> wantedPaths(Workspace workspace, List<String> tables, List<String> conditions) {
        Map<List<String>, Boolean> known = new HashMap<>();
        return path -> known.computeIfAbsent(path, values -> mayMeet(meeting(values, tables, conditions), workspace));
    }

    /** Whether a condition that fails here fails the query is for the query to find: another one may guard it. */
    private static boolean mayMeet(String query, Workspace workspace) {
        try {
            return !workspace.query(query, row -> true).isEmpty();
        } catch (SQLException | TableException undecided) {
            return true;
        }
    }

    /** A query that has a row if a file with these values in its path meets the conditions. */
    private String meeting(List<String> pathValues, List<String> tables, List<String> conditions) {
        String row = "SELECT " + "NULL, ".repeat(origin.ownColumns()) + String.join(", ", pathValues);
        return Sql.with(
                Stream.concat(tables.stream(), Stream.of(define(row))).toList(),
                "SELECT true FROM " + Sql.name(name) + " WHERE (" + String.join(") AND (", conditions) + ")");
    }

    /** Its entry in a WITH clause, given a query with the columns of the origin. */
    public String define(String rows) {
        String picked = Sql.list(picks, pick -> "#" + (pick.column() + 1) + " AS " + Sql.name(pick.name()));
        return Sql.inline(name, "SELECT " + (picks.isEmpty() ? "true" : picked) + " FROM (" + rows + ")");
    }
}
