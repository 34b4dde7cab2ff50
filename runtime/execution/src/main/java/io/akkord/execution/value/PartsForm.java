package io.akkord.execution.value;

import io.akkord.api.Parts;
import io.akkord.execution.value.bytes.ByteSink;
import io.akkord.execution.value.bytes.ByteWriter;
import io.akkord.execution.value.bytes.Outline;
import io.akkord.execution.value.type.UndecodableException;
import io.akkord.execution.value.type.Unencodable;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Results in parts: the tag, their count, an index, and each part as a value by itself. An entry of the index is the part's offset
 * from the tag, its length and its CRC32C. All these numbers have four bytes, little-endian, so a part is found without a search.
 * Parts of more than 2 GiB together have another tag, and eight bytes for each offset and length.
 */
public final class PartsForm {
    public static final int TAG = Tags.PARTS;
    public static final int WIDE_TAG = Tags.WIDE_PARTS;
    public static final int WITH_BLOBS = Tags.WITH_BLOBS;

    public static final int HEAD_BYTES = 1 + Integer.BYTES;

    /** The largest part that is received into one array. */
    public static final int MOST_IN_ARRAY = Integer.MAX_VALUE - 64;

    /** The index comes first, so parts wait on the heap. Those beyond so many bytes are encoded a second time instead. */
    private static final int MOST_KEPT_BYTES = 256 << 20;

    /** An encoded part, which can be written any number of times. */
    public static final class Part {
        private final Consumer<ByteSink> source;
        private final ValueCodec.Digest digest;
        private final boolean hasBlobs;
        private final int keptBytes;

        private Part(Consumer<ByteSink> source, int keptBytes) {
            ValueDigest measure = new ValueDigest();
            source.accept(measure);
            this.source = source;
            this.digest = measure.digest();
            this.hasBlobs = measure.hasBlobs();
            this.keptBytes = keptBytes;
        }

        public long size() {
            return digest.size();
        }

        public ValueCodec.Digest writeTo(OutputStream stream) throws IOException {
            return ValueDigest.into(stream, source);
        }
    }

    private PartsForm() {}

    public static int entryBytes(boolean isWide) {
        return Integer.BYTES + 2 * (isWide ? Long.BYTES : Integer.BYTES);
    }

    static void addTo(Forms.Table table) {
        table.add(Parts.class, PartsForm::write);
        table.add(Tags.PARTS, in -> read(in, false));
        table.add(Tags.WIDE_PARTS, in -> read(in, true));
        table.add(Tags.WITH_BLOBS, ValueReader::value);
        table.add(Tags.NO_PART, in -> {
            String why = in.text();
            throw why.isBlank()
                    ? in.damaged("a part is missing, and no reason is given")
                    : UndecodableException.permanent(why, null);
        });
    }

    /** One part, as it stands among the others. */
    public static Part alone(@Nullable Object part, ValueCodec codec) {
        return keptOrStreamed(codec.prepare(ValueWriter.keeping(0)), part, MOST_KEPT_BYTES);
    }

    /** What stands for a part, and fails whoever decodes it. */
    public static byte[] undecodable(String why) {
        ValueWriter out = ValueWriter.keeping(Integer.MAX_VALUE);
        out.oneByte(Tags.NO_PART);
        out.text(why);
        return out.toBytes();
    }

    private static void write(ValueWriter out, Parts<?> value) {
        out.enter();
        List<Part> parts = encodeEach(out, value.toList());
        long size = HEAD_BYTES
                + (long) entryBytes(false) * parts.size()
                + parts.stream().mapToLong(Part::size).sum();
        writeIndex(out, parts, size > Integer.MAX_VALUE);
        out.expectValues(parts.stream().mapToInt(part -> part.keptBytes).sum());
        parts.forEach(part -> part.source.accept(out));
        out.leave();
    }

    private static void writeIndex(ValueWriter out, List<Part> parts, boolean isWide) {
        out.oneByte(isWide ? Tags.WIDE_PARTS : Tags.PARTS);
        out.fixedInt(parts.size());
        long offset = HEAD_BYTES + (long) entryBytes(isWide) * parts.size();
        for (Part part : parts) {
            if (isWide) {
                out.fixedLong(offset);
                out.fixedLong(part.size());
            } else {
                out.fixedInt((int) offset);
                out.fixedInt((int) part.size());
            }
            out.fixedInt(part.digest.crc32c());
            offset += part.size();
        }
    }

    private static List<Part> encodeEach(ValueWriter out, List<?> values) {
        List<Part> parts = new ArrayList<>();
        long room = out.isDraining() ? MOST_KEPT_BYTES : out.room() - (long) entryBytes(false) * values.size();
        for (Object value : values) {
            try {
                Part part = out.isDraining() ? keptOrStreamed(out, value, room) : kept(out, value, room);
                room -= part.size();
                parts.add(part);
            } catch (Unencodable e) {
                throw e.below("[" + parts.size() + "]");
            }
        }
        return parts;
    }

    private static Part kept(ValueWriter outer, @Nullable Object value, long room) {
        Outline plain =
                outer.apart(value, ValueWriter.keeping((int) Math.max(0, room))).toOutline();
        Outline outline = plain.gaps().isEmpty() ? plain : plain.behind(Tags.WITH_BLOBS);
        return new Part(outline::drainTo, outline.bytes().length);
    }

    private static Part keptOrStreamed(ValueWriter outer, @Nullable Object value, long room) {
        try {
            return room > 0 ? kept(outer, value, room) : streamed(outer, value);
        } catch (ByteWriter.TooLarge e) {
            return streamed(outer, value);
        }
    }

    private static Part streamed(ValueWriter outer, @Nullable Object value) {
        Part plain = new Part(sink -> outer.apart(value, ValueWriter.draining(sink)), 0);
        if (!plain.hasBlobs && plain.size() <= MOST_IN_ARRAY) {
            return plain;
        }
        Consumer<ByteSink> mark = sink -> sink.take(new byte[] {Tags.WITH_BLOBS}, 0, 1);
        return new Part(mark.andThen(plain.source), 0);
    }

    private static Parts<?> read(ValueReader in, boolean isWide) {
        int count = in.fixedInt();
        if (count < 0) {
            throw in.damaged("there are " + count + " parts");
        }
        in.elements(count, entryBytes(isWide), (index, from, entries) -> {});
        List<@Nullable Object> values = new ArrayList<>();
        while (values.size() < count) {
            values.add(in.apart());
        }
        return Parts.of(values);
    }
}
