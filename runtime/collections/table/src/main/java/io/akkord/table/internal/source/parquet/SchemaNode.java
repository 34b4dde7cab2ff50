package io.akkord.table.internal.source.parquet;

import io.akkord.table.internal.source.file.ColumnNames;
import io.akkord.table.internal.source.thrift.Struct;
import io.akkord.table.internal.source.thrift.StructBuilder;
import io.akkord.table.schema.TableException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * An element of the schema in a Parquet footer. The numbers of fields are those of the format's {@code parquet.thrift}.
 *
 * @param leaf the number of its first leaf, which is also that of the leaf's chunk in each row group
 */
record SchemaNode(Struct element, int leaf, List<SchemaNode> children) {

    private static final int TYPE = 1;
    private static final int REPETITION = 3;
    private static final int NAME = 4;
    private static final int NUM_CHILDREN = 5;
    private static final int CONVERTED_TYPE = 6;
    private static final int SCALE = 7;
    private static final int PRECISION = 8;
    private static final int FIELD_ID = 9;
    private static final int LOGICAL_TYPE = 10;
    private static final int INT96 = 3;
    private static final int REPEATED = 2;
    private static final int DECIMAL = 5;
    private static final int TIMESTAMP = 8;
    private static final int TIMESTAMP_MILLIS = 9;
    private static final int TIMESTAMP_MICROS = 10;

    static SchemaNode read(Iterator<Struct> elements) {
        return read(elements, 0, 0);
    }

    private static SchemaNode read(Iterator<Struct> elements, int leaf, int depth) {
        // A list takes two levels.
        if (depth > 2 * ColumnNames.MAX_DEPTH + 1) {
            throw new TableException(
                    "has a column that is nested more than " + ColumnNames.MAX_DEPTH + " deep, which is the limit");
        }
        if (leaf == ColumnNames.LIMIT) {
            throw new TableException("has " + ColumnNames.TOO_MANY);
        }
        Struct element = elements.next();
        List<SchemaNode> children = new ArrayList<>();
        int next = leaf;
        for (int left = element.i32(NUM_CHILDREN); left > 0; left--) {
            SchemaNode child = read(elements, next, depth + 1);
            children.add(child);
            next = child.endLeaf();
        }
        return new SchemaNode(element, leaf, children);
    }

    int endLeaf() {
        return children.isEmpty() ? leaf + 1 : children.get(children.size() - 1).endLeaf();
    }

    /** Returns this node and all below it, in the order of the footer. */
    Stream<SchemaNode> flattened() {
        return Stream.concat(Stream.of(this), children.stream().flatMap(SchemaNode::flattened));
    }

    List<SchemaNode> leaves() {
        return flattened().filter(node -> node.children.isEmpty()).toList();
    }

    String name() {
        return element.text(NAME);
    }

    int id() {
        return element.has(FIELD_ID) ? element.i32(FIELD_ID) : TableField.NO_ID;
    }

    int physicalType() {
        return element.i32(TYPE);
    }

    /** Returns the element of this list, by the format's rules for the older layouts. */
    SchemaNode listElement() {
        if (children.size() != 1 || (element.i32(REPETITION) == REPEATED && !element.has(CONVERTED_TYPE))) {
            return this;
        }
        SchemaNode repeated = children.get(0);
        return repeated.children.size() != 1
                        || repeated.name().equals("array")
                        || repeated.name().equals(name() + "_tuple")
                ? repeated
                : repeated.children.get(0);
    }

    /** Returns the decimal places of a second that this timestamp counts. */
    Optional<Integer> timestampScale() {
        if (element.has(LOGICAL_TYPE) && element.struct(LOGICAL_TYPE).has(TIMESTAMP)) {
            Struct unit = element.struct(LOGICAL_TYPE).struct(TIMESTAMP).struct(2);
            return Stream.of(1, 2, 3).filter(unit::has).map(field -> 3 * field).findFirst();
        }
        return Optional.ofNullable(
                Map.of(TIMESTAMP_MILLIS, 3, TIMESTAMP_MICROS, 6).get(element.i32(CONVERTED_TYPE)));
    }

    boolean isInt96() {
        return children.isEmpty() && physicalType() == INT96;
    }

    /** The engine would read such a decimal as a double. */
    boolean isWideDecimal() {
        return element.i32(CONVERTED_TYPE) == DECIMAL && precision() > WideDecimals.MAX_PRECISION;
    }

    int precision() {
        return element.i32(PRECISION);
    }

    int scale() {
        return element.i32(SCALE);
    }

    /** Describes it for the footer of a copy, in which a decimal may be declared as plain bytes. */
    StructBuilder inCopy(boolean asBytes) {
        return asBytes
                ? StructBuilder.copyOf(element, CONVERTED_TYPE, SCALE, PRECISION, LOGICAL_TYPE)
                : StructBuilder.copyOf(element);
    }
}
