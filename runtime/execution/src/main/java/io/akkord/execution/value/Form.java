package io.akkord.execution.value;

import io.akkord.execution.value.type.Unencodable;
import org.jspecify.annotations.Nullable;

/** How the values of one class are written, tag included. */
interface Form {

    /** Throws {@link Unencodable}. */
    void write(ValueWriter out, Object value);

    /** Returns the form that writes for this writer. Choosing it beforehand keeps the stack flat for deeply nested values. */
    default Form chosenBy(ValueWriter out) {
        return this;
    }

    /** Reads what follows a tag. */
    interface Reading {
        @Nullable
        Object read(ValueReader in);
    }
}
