package io.akkord.stream.value;

import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Describes a dead letter, which is a late or poison record that a stream left out of its results. If the record came
 * directly from a source, the dead letter also holds its original bytes, so that it can be replayed. Two dead letters
 * are equal if their kind, place, text and reason are.
 *
 * @param kind whether the record was late or poison
 * @param split the record's partition or file, or its key if it was dropped downstream of a keyed operator
 * @param offset the record's position in the split, in bytes for a text file; -1 downstream of a keyed operator
 * @param text the first 10,000 characters of the record, with U+FFFD in place of NUL characters and invalid bytes
 * @param reason explains why the record was dropped
 * @param originalKey the original key, if the record had one
 * @param originalValue the original value; empty for a tombstone and downstream of a keyed operator
 * @param originalHeaders the original headers, if the record had any
 */
public record SetAside(
        Kind kind,
        String split,
        long offset,
        String text,
        String reason,
        Optional<byte[]> originalKey,
        Optional<byte[]> originalValue,
        Optional<List<Header>> originalHeaders) {

    /** Creates a dead letter without the original record. */
    public SetAside(Kind kind, String split, long offset, String text, String reason) {
        this(kind, split, offset, text, reason, Optional.empty(), Optional.empty(), Optional.empty());
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof SetAside that
                && kind == that.kind
                && split.equals(that.split)
                && offset == that.offset
                && text.equals(that.text)
                && reason.equals(that.reason);
    }

    @Override
    public int hashCode() {
        return Objects.hash(kind, split, offset, text, reason);
    }

    @Override
    public String toString() {
        return "SetAside[kind=" + kind + ", split=" + split + ", offset=" + offset + ", text=" + text + ", reason="
                + reason + "]";
    }

    /**
     * Holds one header of the original record.
     *
     * @param name the name of the header
     * @param value the content of the header, if it has any
     */
    public record Header(String name, Optional<byte[]> value) {}

    /** Lists the reasons for which a stream drops a record. */
    public enum Kind {
        /** The record arrived after its window had closed. */
        LATE,

        /** The record could not be decoded, made a function throw, had an implausible event time, or was rejected by a sink. */
        POISON
    }
}
