package io.akkord.table.internal.shuffle;

import io.akkord.table.internal.source.thrift.Struct;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/**
 * A primitive column of a Parquet schema. The numbers of fields and types are those of the format's {@code parquet.thrift}.
 *
 * @param width the bytes of a value, {@link #BIT} or {@link #VARIABLE}
 * @param maxDefinition the definition level of a value that is not null
 * @param maxRepetition the number of lists around it
 */
record Leaf(String name, int physicalType, int width, int maxDefinition, int maxRepetition) {
    static final int BIT = 0;
    static final int VARIABLE = Integer.MAX_VALUE;
    static final int NAME = 4;
    static final int NUM_CHILDREN = 5;

    private static final int TYPE = 1;
    private static final int TYPE_LENGTH = 2;
    private static final int REPETITION = 3;
    private static final int REQUIRED = 0;
    private static final int REPEATED = 2;

    /** The widths of BOOLEAN, INT32, INT64, INT96, FLOAT, DOUBLE and BYTE_ARRAY. The remaining type states its own. */
    private static final int[] WIDTHS = {BIT, 4, 8, 12, 4, 8, VARIABLE};

    /** Returns the leaves in the order of their chunks, given the elements of a schema with its root first. */
    static List<Leaf> allOf(List<Struct> schema) {
        List<Leaf> leaves = new ArrayList<>();
        for (Iterator<Struct> rest = schema.listIterator(1); rest.hasNext(); ) {
            collect(rest, 0, 0, leaves);
        }
        return leaves;
    }

    private static void collect(Iterator<Struct> rest, int outerDefinition, int outerRepetition, List<Leaf> leaves) {
        Struct element = rest.next();
        int definition = outerDefinition + (element.i32(REPETITION) == REQUIRED ? 0 : 1);
        int repetition = outerRepetition + (element.i32(REPETITION) == REPEATED ? 1 : 0);
        if (element.has(TYPE)) {
            int type = element.i32(TYPE);
            int width = type < WIDTHS.length ? WIDTHS[type] : element.i32(TYPE_LENGTH);
            leaves.add(new Leaf(element.text(NAME), type, width, definition, repetition));
        }
        for (int child = 0; child < element.i32(NUM_CHILDREN); child++) {
            collect(rest, definition, repetition, leaves);
        }
    }
}
