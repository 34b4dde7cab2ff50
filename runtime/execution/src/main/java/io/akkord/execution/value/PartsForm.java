package io.akkord.execution.value;

import io.akkord.api.Parts;
import io.akkord.execution.value.type.UndecodableException;
import io.akkord.execution.value.type.Unencodable;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Results in parts: the tag, their count, an index, and each part as a value by itself. An entry of the index is the part's offset
 * from the tag, its length and its CRC32C. All these numbers have four bytes, little-endian, so a part is found without a search.
 */
final class PartsForm {

    static final int HEAD_BYTES = 1 + Integer.BYTES;
    static final int ENTRY_BYTES = 3 * Integer.BYTES;

    private PartsForm() {}

    static void addTo(Forms.Table table) {
        table.add(Tags.PARTS, Parts.class, PartsForm::write, PartsForm::read);
        table.add(Tags.NO_PART, in -> {
            throw new UndecodableException(in.text());
        });
    }

    private static void write(ValueWriter out, Parts<?> value) {
        List<byte[]> parts = encodeEach(out, value.toList());
        out.fixedInt(parts.size());
        int offset = HEAD_BYTES + ENTRY_BYTES * parts.size();
        for (byte[] part : parts) {
            out.fixedInt(offset);
            out.fixedInt(part.length);
            out.fixedInt(ValueCodec.digest(part).crc32c());
            offset += part.length;
        }
        out.expectValues(parts.stream().mapToInt(part -> part.length).sum());
        parts.forEach(out::raw);
    }

    private static List<byte[]> encodeEach(ValueWriter out, List<?> values) {
        List<byte[]> parts = new ArrayList<>();
        long pending = (long) ENTRY_BYTES * values.size();
        out.enter();
        for (Object value : values) {
            try {
                byte[] part = out.apart(value, pending);
                pending += part.length;
                parts.add(part);
            } catch (Unencodable e) {
                throw e.below("[" + parts.size() + "]");
            }
        }
        out.leave();
        return parts;
    }

    private static Parts<?> read(ValueReader in) {
        int count = in.fixedInt();
        if (count < 0) {
            throw in.damaged("there are " + count + " parts");
        }
        in.elements(count, ENTRY_BYTES, (index, from, entries) -> {});
        List<@Nullable Object> values = new ArrayList<>();
        while (values.size() < count) {
            values.add(in.apart());
        }
        return Parts.of(values);
    }
}
