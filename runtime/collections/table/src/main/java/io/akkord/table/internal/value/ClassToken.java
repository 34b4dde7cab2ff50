package io.akkord.table.internal.value;

import java.lang.reflect.Array;

/** A class as a value that travels: an empty array of it does, and obeys the allow-list. */
public record ClassToken(Object[] none) {
    public static ClassToken of(Class<?> type) {
        return new ClassToken((Object[]) Array.newInstance(JavaTypes.boxed(type), 0));
    }

    public Class<?> type() {
        return none.getClass().getComponentType();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof ClassToken token && token.type() == type();
    }

    @Override
    public int hashCode() {
        return type().getName().hashCode();
    }
}
