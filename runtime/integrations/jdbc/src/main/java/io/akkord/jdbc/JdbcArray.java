package io.akkord.jdbc;

import io.akkord.table.internal.value.Printable;
import io.akkord.table.schema.Column;
import java.sql.Array;
import java.sql.ResultSet;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** A list as a value or a parameter. */
final class JdbcArray extends JdbcObject<Array> {
    private final Column element;
    private final List<?> elements;

    JdbcArray(String elementType, List<?> elements) {
        super(Array.class);
        this.element = new Column("VALUE", elementType);
        this.elements = elements;
    }

    public String getBaseTypeName() {
        return element.type();
    }

    public int getBaseType() {
        return JdbcType.of(element.type()).code();
    }

    public Object getArray() {
        return elements.toArray();
    }

    public ResultSet getResultSet() {
        return JdbcResultSet.of(
                List.of(new Column("INDEX", "INTEGER"), element),
                IntStream.range(0, elements.size()).mapToObj(i -> Arrays.asList(i + 1, elements.get(i))));
    }

    public void free() {}

    @Override
    public String toString() {
        return Printable.value(elements, ZoneOffset.UTC);
    }
}
