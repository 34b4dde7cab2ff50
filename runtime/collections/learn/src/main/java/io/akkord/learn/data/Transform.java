package io.akkord.learn.data;

/** A fitted step of preparation: makes other features of each row. It is a record, as it travels and is saved with models. */
public interface Transform {

    /** Of the rows that it gives. */
    Layout layout();

    /** Gives as many rows, each made of the same one alone, and leaves its argument as it is. */
    Rows apply(Rows rows);

    /** Whether no number is missing in what it gives, whatever it is given. */
    default boolean fills() {
        return false;
    }

    /** Does the same as {@link #apply}, but takes dense or sparse rows, and may give sparse ones. */
    default Rows applySparse(Rows rows) {
        return rows.isSparse() ? Rows.joined(rows.denseSlices().map(this::apply).toList()) : apply(rows);
    }

    /** Estimates how many numbers {@link #applySparse} stores for a row, if its argument stores so many on average. */
    default double storedPerRow(double given) {
        return layout().width();
    }
}
