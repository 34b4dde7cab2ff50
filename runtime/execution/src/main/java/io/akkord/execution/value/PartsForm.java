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
public final class PartsForm {
    public static final int TAG = Tags.PARTS;
    public static final int WITH_BLOBS = Tags.WITH_BLOBS;

    public static final int HEAD_BYTES = 1 + Integer.BYTES;
    public static final int ENTRY_BYTES = 3 * Integer.BYTES;

    private PartsForm() {}

    static void addTo(Forms.Table table) {
        table.add(Tags.PARTS, Parts.class, PartsForm::write, PartsForm::read);
        table.add(Tags.WITH_BLOBS, ValueReader::value);
        table.add(Tags.NO_PART, in -> {
            throw UndecodableException.permanent(in.text(), null);
        });
    }

    /** One part, as it stands among the others. */
    public static Outline alone(@Nullable Object part) {
        return ValueWriter.keeping(Integer.MAX_VALUE).apart(part, 0);
    }

    /** What stands for a part, and fails whoever decodes it. */
    public static byte[] undecodable(String why) {
        ValueWriter out = ValueWriter.keeping(Integer.MAX_VALUE);
        out.oneByte(Tags.NO_PART);
        out.text(why);
        return out.toBytes();
    }

    private static void write(ValueWriter out, Parts<?> value) {
        List<Outline> parts = encodeEach(out, value.toList());
        out.fixedInt(parts.size());
        int offset = HEAD_BYTES + ENTRY_BYTES * parts.size();
        for (Outline part : parts) {
            out.fixedInt(offset);
            out.fixedInt(part.size());
            out.fixedInt(part.drainTo(new ValueDigest()).digest().crc32c());
            offset += part.size();
        }
        out.expectValues(parts.stream().mapToInt(part -> part.bytes().length).sum());
        parts.forEach(part -> part.drainTo(out));
    }

    private static List<Outline> encodeEach(ValueWriter out, List<?> values) {
        List<Outline> parts = new ArrayList<>();
        long pending = (long) ENTRY_BYTES * values.size();
        out.enter();
        for (Object value : values) {
            try {
                Outline part = out.apart(value, pending);
                pending += part.size();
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
