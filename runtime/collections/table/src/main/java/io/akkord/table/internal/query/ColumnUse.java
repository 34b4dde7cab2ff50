package io.akkord.table.internal.query;

/**
 * How a select uses the columns of its tables. A JSON source may have fields that its sample lacks, and a query that would lose
 * them must fail. The planner can tell that for {@code select *}. It cannot for methods such as {@code drop}, which mean all other
 * columns but list the known ones. Only the client knows which method has made a select.
 */
public enum ColumnUse {
    /** It reads only the columns that the user has named. */
    NAMED,
    /** It passes all columns on by {@code *}. */
    PASSED_ON,
    /** It passes all columns on, and lists the known ones. */
    LISTED,
    /** Its rows depend on all columns, and it lists the known ones. */
    LISTED_AND_READ,
    /** Only the planner can tell. */
    ANY;

    /** What the result of a query needs of the unknown columns of a relation. */
    enum Need {
        NONE,
        VISIBLE_TO_PLANNER,
        HIDDEN_FROM_PLANNER
    }

    /** Returns what is needed of the tables of a select, given what is needed of the select itself. */
    Need ofInputs(Need ofResult) {
        return switch (this) {
            case NAMED -> Need.NONE;
            case PASSED_ON -> ofResult;
            case LISTED -> ofResult == Need.NONE ? Need.NONE : Need.HIDDEN_FROM_PLANNER;
            case LISTED_AND_READ -> Need.HIDDEN_FROM_PLANNER;
            case ANY -> ofResult == Need.NONE ? Need.VISIBLE_TO_PLANNER : ofResult;
        };
    }
}
