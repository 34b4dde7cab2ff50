package io.akkord.learn.internal.image;

import io.akkord.api.Task;
import io.akkord.image.OnDamage;
import io.akkord.image.Processed;
import io.akkord.table.Table;
import io.akkord.table.Tables;
import io.akkord.table.internal.TableAccess;
import io.akkord.table.internal.engine.Partition;
import io.akkord.table.internal.source.TableFacts;
import io.akkord.table.internal.value.GivenRows;
import io.akkord.table.schema.Column;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Turns the results of images into rows that begin with the file. If damaged images are skipped, the error comes last. */
public record ImageTable(List<Column> columns, OnDamage onDamage) {

    public static final Column FILE = new Column("file", "VARCHAR");

    /** The planner cannot know the size of a bag. */
    private static final int USUAL_ROWS_OF_A_PARTITION = 128;

    /** Returns the given columns, followed by the one for errors if there is one. */
    public static List<Column> columns(List<Column> results, OnDamage onDamage) {
        return onDamage == OnDamage.FAIL
                ? results
                : Stream.concat(results.stream(), Stream.of(new Column("error", "VARCHAR")))
                        .toList();
    }

    public static Table of(Tables tables, List<Column> columns, List<Task<Partition>> partitions) {
        long rows = (long) partitions.size() * USUAL_ROWS_OF_A_PARTITION;
        return TableAccess.INSTANCE.tableFrom(
                tables, new TableFacts("predictions", columns, rows, List.of(), true, List.of()), partitions);
    }

    /** Stores results that fill one column each. */
    public <T> Partition ofValues(List<Processed<T>> results) throws IOException, SQLException {
        return stored(results, List::of);
    }

    /** Stores results that are lists with one value for each column. */
    public Partition ofCells(List<Processed<List<?>>> results) throws IOException, SQLException {
        return stored(results, cells -> cells);
    }

    private <T> Partition stored(List<Processed<T>> results, Function<T, List<?>> cells)
            throws IOException, SQLException {
        List<List<@Nullable Object>> rows = new ArrayList<>();
        for (Processed<T> result : results) {
            List<@Nullable Object> row = new ArrayList<>(List.of(result.name()));
            T value = result.value();
            row.addAll(value == null ? Collections.nCopies(columns.size() - 2, null) : cells.apply(value));
            if (onDamage == OnDamage.SKIP) {
                row.add(value == null ? result.damage() : null);
            }
            rows.add(row);
        }
        return GivenRows.stored(columns, rows);
    }
}
