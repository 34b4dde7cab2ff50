package io.akkord.bag.internal.file;

import java.lang.invoke.MethodType;
import java.lang.reflect.Array;

/** A class as a value: an empty array of it travels by the class's name, with the allow-list asked and its components compared. */
public record RecordType<T>(Object[] none) {
    public static <T> RecordType<T> of(Class<T> type) {
        return new RecordType<>(
                (Object[]) Array.newInstance(MethodType.methodType(type).wrap().returnType(), 0));
    }

    @SuppressWarnings("unchecked") // the array is one of T
    public Class<T> javaClass() {
        return (Class<T>) none.getClass().getComponentType();
    }
}
