package io.akkord.legacy.value;

import io.akkord.execution.naming.StableNames;
import io.akkord.execution.value.OldValues;
import java.lang.reflect.RecordComponent;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A record by the names of its members, on its way between a stored form and today's.
 *
 * @param className the name by which its class travels
 */
public record OldRecord(String className, Map<String, @Nullable Object> members) {

    public OldRecord(String className) {
        this(className, Map.of());
    }

    /** Returns a record of today by its members. */
    public static OldRecord of(Record record) {
        Map<String, @Nullable Object> members = new LinkedHashMap<>();
        for (RecordComponent component : record.getClass().getRecordComponents()) {
            try {
                members.put(component.getName(), component.getAccessor().invoke(record));
            } catch (ReflectiveOperationException e) {
                throw new IllegalArgumentException(record.getClass() + " is not public", e);
            }
        }
        return new OldRecord(StableNames.of(record.getClass()), members);
    }

    /** @throws IllegalArgumentException if there is no such member, or it is null */
    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"
    }) // The shape of a record fixes the types of its members.
    public <T> T get(String name) {
        Object value = members.get(name);
        if (value == null) {
            throw new IllegalArgumentException("the record " + className + " has no " + name);
        }
        return (T) value;
    }

    public OldRecord with(String name, @Nullable Object value) {
        Map<String, @Nullable Object> all = new LinkedHashMap<>(members);
        all.put(name, value);
        return new OldRecord(className, all);
    }

    /** Returns a copy with these members of another record. */
    public OldRecord with(OldRecord other, String[] names) {
        OldRecord all = this;
        for (String name : names) {
            all = all.with(name, other.get(name));
        }
        return all;
    }

    public OldRecord without(String... names) {
        Map<String, @Nullable Object> rest = new LinkedHashMap<>(members);
        Stream.of(names).forEach(rest::remove);
        return new OldRecord(className, rest);
    }

    /** Returns today's record of this class with these members. */
    public Object make(OldValues.Records records) {
        return records.make(className, members);
    }
}
