package io.akkord.execution.value;

import io.akkord.execution.naming.StableNames;

/** How a class is named in an encoded value: the name, and for a record a number that changes with its components. */
final class TypeNames {

    private TypeNames() {}

    static byte[] describe(Class<?> type) {
        ValueWriter out = ValueWriter.keeping(Integer.MAX_VALUE);
        out.text(StableNames.of(type));
        out.fixedInt(shape(type));
        return out.toBytes();
    }

    private static int shape(Class<?> type) {
        return type.isRecord() ? RecordForm.of(type).members().shape() : 0;
    }
}
