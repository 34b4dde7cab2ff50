package io.akkord.execution.value;

import io.akkord.execution.naming.StableNames;

/** How a class is named in an encoded value: the name, and for a record a number that changes with its components. */
final class TypeNames {

    private TypeNames() {}

    static byte[] describe(Class<?> type) {
        return describe(type, type.isRecord() ? RecordForm.of(type).releasedShape() : 0);
    }

    static byte[] describe(Class<?> type, int shape) {
        ValueWriter out = ValueWriter.keeping(Integer.MAX_VALUE);
        out.text(StableNames.of(type));
        out.fixedInt(shape);
        return out.toBytes();
    }
}
