package io.akkord.table.schema;

/**
 * Describes a column of a table. Every column is nullable.
 *
 * @param name the column name
 * @param type the SQL type in DuckDB's notation, such as {@code BIGINT}, {@code DECIMAL(15,2)} or {@code VARCHAR[]}
 */
public record Column(String name, String type) {
    /** Returns the name and type, as in {@code price DOUBLE}. */
    @Override
    public String toString() {
        return name + " " + type;
    }
}
