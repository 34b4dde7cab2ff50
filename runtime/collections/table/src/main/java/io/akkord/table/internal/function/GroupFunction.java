package io.akkord.table.internal.function;

import io.akkord.api.Operation;
import io.akkord.api.Operation2;
import io.akkord.api.Portable;
import io.akkord.formats.name.NameMatching;
import io.akkord.table.internal.value.ClassToken;
import io.akkord.table.internal.value.JavaTypes;
import io.akkord.table.internal.value.NamedValues;
import io.akkord.table.internal.value.ToJava;
import io.akkord.table.schema.TableException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Calls a user's function with the key and the rows of one group, which arrive as structs.
 *
 * @param key the class of a key, which is that of rows
 */
public record GroupFunction(Portable<Operation> function, ClassToken key, ClassToken row)
        implements Operation2<Map<String, Object>, List<Map<String, Object>>, List<Object>> {

    /** Returns the columns of which rows of a class are made, and refuses a class that does not fit them. */
    public static List<String> columnsFor(Class<?> type, List<String> names) {
        var _ = new ToJava().rowsAs(type, names);
        if (names.size() == 1 || NamedValues.class.isAssignableFrom(type)) {
            return names;
        }
        return JavaTypes.components(type).stream()
                .flatMap(component -> NameMatching.candidates(component.getName(), names).stream())
                .distinct()
                .toList();
    }

    /** The rows are null for the only group of an empty table, and the key is null without key columns. */
    @Override
    @SuppressWarnings({"unchecked", "NullAway"
    }) // The tokens have the function's types, and a single column may be NULL.
    public List<Object> apply(@Nullable Map<String, Object> keyFields, @Nullable List<Map<String, Object>> structs)
            throws Exception {
        if (structs == null) {
            return List.of();
        }
        ToJava values = new ToJava();
        Function<List<@Nullable Object>, @Nullable Object> maker =
                values.rowsAs(row.type(), List.copyOf(structs.getFirst().keySet()));
        List<@Nullable Object> rows = new ArrayList<>(structs.size());
        structs.forEach(struct -> rows.add(maker.apply(new ArrayList<>(struct.values()))));
        Iterable<?> results = ((Operation2<Object, Object, Iterable<?>>) function.get())
                .apply(values.convert(keyFields == null ? Map.of() : keyFields, key.type()), rows);
        if (results == null) {
            throw new TableException("it has returned null; return an empty list for a group without results");
        }
        List<Object> all = new ArrayList<>();
        for (Object result : results) {
            if (result == null) {
                throw new TableException("it has returned a null, which cannot become a row; leave it out");
            }
            all.add(result);
        }
        return all;
    }
}
