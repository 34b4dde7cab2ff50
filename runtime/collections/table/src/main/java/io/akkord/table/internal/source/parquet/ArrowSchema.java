package io.akkord.table.internal.source.parquet;

import io.akkord.table.internal.source.file.ColumnNames;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/**
 * Finds durations in the schema that Arrow, pandas and Polars add to a footer. Parquet itself has no such type and stores them as plain
 * integers. The schema is a FlatBuffer, and the numbers of slots are those of Arrow's {@code Message.fbs} and {@code Schema.fbs}.
 */
final class ArrowSchema {
    private static final int HEADER = 2;
    private static final int FIELDS = 1;
    private static final int TYPE_TAG = 2;
    private static final int TYPE = 3;
    private static final int CHILDREN = 5;
    private static final int UNIT = 0;
    private static final int DURATION = 18;
    private static final int MILLISECOND = 1;

    private final ByteBuffer bytes;
    private final Map<Integer, Integer> scales = new HashMap<>();
    private int leaves;

    private ArrowSchema(ByteBuffer bytes) {
        this.bytes = bytes.order(ByteOrder.LITTLE_ENDIAN);
    }

    /** Returns nothing if the schema does not describe a file with so many leaves, as after a tool has rewritten the file. */
    static Map<Integer, Integer> durationScales(String base64, int leaves) {
        try {
            ArrowSchema schema =
                    new ArrowSchema(ByteBuffer.wrap(Base64.getDecoder().decode(base64)));
            int message = schema.follow(schema.bytes.getInt(0) == -1 ? 8 : 4);
            schema.visit(schema.slot(schema.follow(schema.slot(message, HEADER)), FIELDS), 0);
            return schema.leaves == leaves ? schema.scales : Map.of();
        } catch (IllegalArgumentException | IndexOutOfBoundsException malformed) {
            return Map.of();
        }
    }

    private void visit(int fields, int depth) {
        if (depth > 2 * ColumnNames.MAX_DEPTH || leaves > ColumnNames.LIMIT) {
            throw new IllegalArgumentException("the schema is larger than that of any file");
        }
        int vector = follow(fields);
        for (int i = 1; i <= bytes.getInt(vector); i++) {
            int field = follow(vector + Integer.BYTES * i);
            int children = slot(field, CHILDREN);
            if (children >= 0 && bytes.getInt(follow(children)) > 0) {
                visit(children, depth + 1);
                continue;
            }
            if (bytes.get(slot(field, TYPE_TAG)) == DURATION) {
                int unit = slot(follow(slot(field, TYPE)), UNIT);
                scales.put(leaves, 3 * Objects.checkIndex(unit < 0 ? MILLISECOND : bytes.getShort(unit), 4));
            }
            leaves++;
        }
    }

    private int follow(int position) {
        return position + bytes.getInt(position);
    }

    /** Returns the position of a table's value, or -1 if it has the default. */
    private int slot(int table, int number) {
        int offsets = table - bytes.getInt(table);
        int entry = 4 + 2 * number;
        int offset = entry < bytes.getShort(offsets) ? bytes.getShort(offsets + entry) : 0;
        return offset == 0 ? -1 : table + offset;
    }
}
