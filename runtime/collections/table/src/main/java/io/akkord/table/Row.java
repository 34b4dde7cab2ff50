package io.akkord.table;

import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.value.NamedValues;
import io.akkord.table.internal.value.Names;
import io.akkord.table.internal.value.ToJava;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Holds one row of a query result.
 *
 * <p>Values are boxed primitives, strings, {@code BigDecimal}, {@code BigInteger}, {@code UUID}, {@code byte[]},
 * {@code java.time} values, {@link io.akkord.table.schema.Interval}, lists or maps. A struct is returned as a map, and
 * SQL NULL as {@code null}. The getters throw a {@link io.akkord.table.schema.TableException} if a column name is
 * unknown or a conversion would change the value.
 *
 * <pre>{@code
 * for (Row row : Tables.in(akkord).csv("sales.csv").head(5)) {
 *     System.out.println(row.getString("city") + ": " + row.getDouble("price"));
 * }
 * }</pre>
 *
 * @param names the column names, in table order
 * @param values one value for each column
 */
public record Row(List<String> names, List<@Nullable Object> values) implements NamedValues {
    /** Returns the value at a zero-based column index, or {@code null} for NULL. */
    public @Nullable Object get(int index) {
        return values.get(index);
    }

    /** Returns the value of the named column, or {@code null} for NULL. */
    public @Nullable Object get(String column) {
        return get(Names.require(column, names, "the row"));
    }

    /** Returns the value of the named column, converted to a type by the rules of {@link TableActions#toList}. */
    @SuppressWarnings("unchecked") // checked, a primitive type by its box
    public <T> @Nullable T get(String column, Class<T> type) {
        return (T) new ToJava().convert(get(column), type, column);
    }

    /** Returns the value of the named column as a string, or {@code null} for NULL. */
    public @Nullable String getString(String column) {
        return get(column, String.class);
    }

    /**
     * Returns the value of the named column as a {@code long}. NULL and values that do not fit exactly are rejected.
     */
    public long getLong(String column) {
        return Objects.requireNonNull(get(column, long.class));
    }

    /** Returns the value of the named column as a {@code double}. NULL is rejected. */
    public double getDouble(String column) {
        return Objects.requireNonNull(get(column, double.class));
    }

    /** Returns the column names and values, as in {@code {city=Bonn, total=5.5}}. */
    @Override
    public String toString() {
        return "{" + Sql.list(names.size(), i -> names.get(i) + "=" + RowFormatter.plain(values.get(i))) + "}";
    }
}
