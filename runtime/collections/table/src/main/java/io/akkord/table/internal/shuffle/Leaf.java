package io.akkord.table.internal.shuffle;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.apache.parquet.format.FieldRepetitionType;
import org.apache.parquet.format.SchemaElement;
import org.apache.parquet.format.Type;

/**
 * A primitive column of a Parquet schema.
 *
 * @param width the bytes of a value, {@link #BIT} or {@link #VARIABLE}
 * @param maxDefinition the definition level of a value that is not null
 * @param maxRepetition the number of lists around it
 */
record Leaf(String name, Type physicalType, int width, int maxDefinition, int maxRepetition) {
    static final int BIT = 0;
    static final int VARIABLE = Integer.MAX_VALUE;

    /** Returns the leaves in the order of their chunks, given the elements of a schema with its root first. */
    static List<Leaf> allOf(List<SchemaElement> schema) {
        List<Leaf> leaves = new ArrayList<>();
        for (Iterator<SchemaElement> rest = schema.listIterator(1); rest.hasNext(); ) {
            collect(rest, 0, 0, leaves);
        }
        return leaves;
    }

    private static void collect(
            Iterator<SchemaElement> rest, int outerDefinition, int outerRepetition, List<Leaf> leaves) {
        SchemaElement element = rest.next();
        int definition = outerDefinition + (element.repetition_type == FieldRepetitionType.REQUIRED ? 0 : 1);
        int repetition = outerRepetition + (element.repetition_type == FieldRepetitionType.REPEATED ? 1 : 0);
        if (element.isSetType()) {
            int width = switch (element.type) {
                case BOOLEAN -> BIT;
                case INT32, FLOAT -> 4;
                case INT64, DOUBLE -> 8;
                case INT96 -> 12;
                case BYTE_ARRAY -> VARIABLE;
                case FIXED_LEN_BYTE_ARRAY -> element.type_length;
            };
            leaves.add(new Leaf(element.name, element.type, width, definition, repetition));
        }
        for (int child = 0; child < element.num_children; child++) {
            collect(rest, definition, repetition, leaves);
        }
    }
}
