package io.akkord.table.internal.source.parquet;

import io.akkord.table.internal.source.file.ColumnNames;
import io.akkord.table.schema.TableException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.parquet.format.ConvertedType;
import org.apache.parquet.format.FieldRepetitionType;
import org.apache.parquet.format.SchemaElement;
import org.apache.parquet.format.Type;

/**
 * An element of the schema in a Parquet footer.
 *
 * @param leaf the number of its first leaf, which is also that of the leaf's chunk in each row group
 */
record SchemaNode(SchemaElement element, int leaf, List<SchemaNode> children) {

    static SchemaNode read(Iterator<SchemaElement> elements) {
        return read(elements, 0, 0);
    }

    private static SchemaNode read(Iterator<SchemaElement> elements, int leaf, int depth) {
        // A list takes two levels.
        if (depth > 2 * ColumnNames.MAX_DEPTH + 1) {
            throw new TableException(
                    "has a column that is nested more than " + ColumnNames.MAX_DEPTH + " deep, which is the limit");
        }
        if (leaf == ColumnNames.LIMIT) {
            throw new TableException("has " + ColumnNames.TOO_MANY);
        }
        SchemaElement element = elements.next();
        List<SchemaNode> children = new ArrayList<>();
        int next = leaf;
        for (int left = element.num_children; left > 0; left--) {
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
        return element.name;
    }

    int id() {
        return element.isSetField_id() ? element.field_id : TableField.NO_ID;
    }

    /** Returns the element of this list, by the format's rules for the older layouts. */
    SchemaNode listElement() {
        if (children.size() != 1
                || (element.repetition_type == FieldRepetitionType.REPEATED && !element.isSetConverted_type())) {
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
        if (element.isSetLogicalType() && element.logicalType.isSetTIMESTAMP()) {
            return Optional.ofNullable(element.logicalType.getTIMESTAMP().unit.getSetField())
                    .map(unit -> switch (unit) {
                        case MILLIS -> 3;
                        case MICROS -> 6;
                        case NANOS -> 9;
                    });
        }
        return Optional.ofNullable(element.converted_type)
                .map(Map.of(ConvertedType.TIMESTAMP_MILLIS, 3, ConvertedType.TIMESTAMP_MICROS, 6)::get);
    }

    boolean isInt96() {
        return children.isEmpty() && element.type == Type.INT96;
    }

    /** The engine would read such a decimal as a double. */
    boolean isWideDecimal() {
        return element.converted_type == ConvertedType.DECIMAL && precision() > WideDecimals.MAX_PRECISION;
    }

    int precision() {
        return element.precision;
    }

    int scale() {
        return element.scale;
    }

    /** Describes it for the footer of a copy, in which a decimal may be declared as plain bytes. */
    SchemaElement inCopy(boolean asBytes) {
        SchemaElement copy = element.deepCopy();
        if (asBytes) {
            copy.unsetConverted_type();
            copy.unsetScale();
            copy.unsetPrecision();
            copy.unsetLogicalType();
        }
        return copy;
    }
}
