package io.akkord.learn.data.internal;

import io.akkord.learn.data.Rows;
import io.akkord.learn.data.SparseIndex;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Builds sparse rows one after the other. It is used by one thread. */
public final class SparseRowsBuilder {

    private final int width;
    private final int[] starts;
    private int[] columns;
    private double[] values;
    private int rows;
    private int size;

    /** @param expected about how many values will be stored */
    public SparseRowsBuilder(int count, int width, long expected) {
        this.width = width;
        starts = new int[count + 1];
        values = Rows.allocate(expected, 1);
        columns = new int[values.length];
    }

    /** Adds a value to the current row, unless it is 0. Columns must ascend. */
    public void add(int column, double value) {
        if (value == 0) {
            return;
        }
        if (size == values.length) {
            resize(Math.addExact(size, size / 2 + 16));
        }
        columns[size] = column;
        values[size++] = value;
    }

    /** Adds a whole row of other rows, which may be dense. */
    public void addRow(Rows from, int row) {
        for (int at = from.start(row), end = from.start(row + 1); at < end; at++) {
            add(from.column(at), from.values()[at]);
        }
        endRow();
    }

    public void endRow() {
        starts[++rows] = size;
    }

    private void resize(int length) {
        if (length != values.length) {
            columns = Arrays.copyOf(columns, length);
            values = Arrays.copyOf(values, length);
        }
    }

    public Rows build(List<List<String>> texts) {
        resize(size);
        return new Rows(rows, width, values, texts, Optional.of(new SparseIndex(starts, columns)));
    }
}
