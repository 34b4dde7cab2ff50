package io.akkord.stream.internal.plan;

import io.akkord.api.Operation1;
import io.akkord.api.Portable;
import io.akkord.bag.internal.file.RecordType;
import io.akkord.bag.internal.flow.RecordFunction;
import io.akkord.bag.value.FileBytes;
import io.akkord.formats.json.JsonText;
import io.akkord.formats.text.TextEncoding;
import io.akkord.stream.connect.SourceRecord;
import java.io.CharConversionException;
import java.util.Objects;

/** From bytes to records. */
public final class Decoders {

    private Decoders() {}

    /** Decodes a record of a source of whole files. */
    public static FileBytes file(SourceRecord record) {
        return new FileBytes(record.split(), Objects.requireNonNull(record.value()));
    }

    public sealed interface Decoder {
        RecordFunction<byte[], Object> open();
    }

    public record Text() implements Decoder {
        @Override
        public RecordFunction<byte[], Object> open() {
            return bytes -> {
                try {
                    return TextEncoding.PLAIN_UTF_8.decode(bytes, 0, bytes.length);
                } catch (CharConversionException e) {
                    throw new IllegalArgumentException("it is not valid UTF-8; read it with a decoder of your own", e);
                }
            };
        }
    }

    public record Json(RecordType<?> type) implements Decoder {
        @Override
        public RecordFunction<byte[], Object> open() {
            return bytes -> JsonText.parse(type.javaClass(), bytes);
        }
    }

    public record Own(Portable<Operation1<byte[], Object>> function) implements Decoder {
        @Override
        public RecordFunction<byte[], Object> open() {
            return function.get()::apply;
        }
    }

    /** Decodes a record together with its key, headers and timestamp. */
    public record Whole(Portable<Operation1<SourceRecord, Object>> function) implements Decoder {
        @Override
        public RecordFunction<byte[], Object> open() {
            throw new IllegalStateException("this decoder needs the whole record");
        }
    }
}
