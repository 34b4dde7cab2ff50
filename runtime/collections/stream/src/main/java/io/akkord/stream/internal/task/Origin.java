package io.akkord.stream.internal.task;

import io.akkord.api.internal.TaskCodec;
import io.akkord.api.internal.UnicodeText;
import io.akkord.stream.connect.SourceRecord;
import io.akkord.stream.internal.SkipIds;
import io.akkord.stream.value.SetAside;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/** Where a record comes from. It is only described if it does not count. */
public sealed interface Origin {
    int MAX_TEXT = 10_000;

    SetAside describe(SetAside.Kind kind, String reason);

    String skipId();

    /** @param ownWatermark what the earlier records of its split have reached */
    record Read(String split, SourceRecord raw, long ownWatermark) implements Origin {
        @Override
        public SetAside describe(SetAside.Kind kind, String reason) {
            Optional<byte[]> value = Optional.ofNullable(raw.value());
            List<SetAside.Header> headers = raw.headers().stream()
                    .map(header -> new SetAside.Header(header.name(), Optional.ofNullable(header.value())))
                    .toList();
            return new SetAside(
                    kind,
                    split,
                    raw.offset(),
                    text(value.map(bytes -> new String(bytes, StandardCharsets.UTF_8))
                            .orElse("")),
                    text(reason),
                    Optional.ofNullable(raw.key()),
                    value,
                    Optional.of(headers).filter(all -> !all.isEmpty()));
        }

        /** The value is part of it, because a rotated log has the same name and the same offsets as the one before. */
        @Override
        public String skipId() {
            return SkipIds.of(split + " " + raw.offset() + " "
                    + describe(SetAside.Kind.POISON, "").text());
        }
    }

    /** A record that a keyed operator has taken or produced. */
    record Keyed(Object key, Object record) implements Origin {
        @Override
        public SetAside describe(SetAside.Kind kind, String reason) {
            return new SetAside(kind, text("key " + key), -1, text(record), text(reason));
        }

        @Override
        public String skipId() {
            return SkipIds.of(HexFormat.of().formatHex(TaskCodec.current().encode(List.of(key, record))));
        }
    }

    /** A record that was described before it was sent to an operator. */
    record Described(SetAside letter) implements Origin {
        @Override
        public SetAside describe(SetAside.Kind kind, String reason) {
            return new SetAside(
                    kind,
                    letter.split(),
                    letter.offset(),
                    letter.text(),
                    text(reason),
                    letter.originalKey(),
                    letter.originalValue(),
                    letter.originalHeaders());
        }

        @Override
        public String skipId() {
            return SkipIds.of(place(letter) + " " + letter.text());
        }
    }

    /** Returns a text that every sink can store. */
    static String text(Object record) {
        return UnicodeText.replaceLoneSurrogates(UnicodeText.truncate(String.valueOf(record), MAX_TEXT))
                .replace('\0', '\uFFFD');
    }

    static String place(SetAside letter) {
        return letter.split() + (letter.offset() < 0 ? "" : ", offset " + letter.offset());
    }

    /** Names a record and its fault in an error message. */
    static String quote(SetAside letter) {
        return place(letter) + ", \"" + UnicodeText.truncate(letter.text(), 100) + "\": " + letter.reason();
    }

    /** Names a dropped record in the log. */
    static String example(SetAside letter) {
        return UnicodeText.truncate(place(letter) + ": " + letter.reason(), 300);
    }
}
