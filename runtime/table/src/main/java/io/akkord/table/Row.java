package io.akkord.table;

import io.akkord.table.value.Names;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A row of a table; a value is null where SQL has NULL. */
public record Row(List<String> names, List<@Nullable Object> values) {
    /** @param index from 0 */
    public @Nullable Object get(int index) {
        return values.get(index);
    }

    public @Nullable Object get(String column) {
        return get(Names.require(column, names, "the row"));
    }
}
