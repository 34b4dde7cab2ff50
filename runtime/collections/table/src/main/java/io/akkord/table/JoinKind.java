package io.akkord.table;

/** Determines which rows a join returns. */
public enum JoinKind {
    /** Returns every pair of matching rows. */
    INNER,
    /** Returns all matching pairs, plus the unmatched left rows with NULL in the right columns. */
    LEFT,
    /** Returns all matching pairs, plus the unmatched right rows with NULL in the left columns. */
    RIGHT,
    /** Returns all matching pairs, plus the unmatched rows of both tables. */
    FULL,
    /** Returns each left row that has at least one match, without repeating it for further matches. */
    SEMI,
    /** Returns each left row that has no match. */
    ANTI,
    /** Pairs each left row with its nearest match, as determined by the single inequality in the join condition. */
    ASOF,
    /** Returns the pairs of {@link #ASOF}, plus the unmatched left rows. */
    ASOF_LEFT
}
