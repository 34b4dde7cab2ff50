package io.akkord.stream.value;

/**
 * Describes a dead letter, which is a late or poison record that a stream left out of its results.
 *
 * @param kind whether the record was late or poison
 * @param split the record's partition or file, or its key if it was dropped downstream of a keyed operator
 * @param offset the record's position in the split, in bytes for a text file; -1 downstream of a keyed operator
 * @param text the first 10,000 characters of the record
 * @param reason explains why the record was dropped
 */
public record SetAside(Kind kind, String split, long offset, String text, String reason) {

    /** Lists the reasons for which a stream drops a record. */
    public enum Kind {
        /** The record arrived after its window had closed. */
        LATE,
        /** The record could not be decoded, made a function throw, or had an implausible event time. */
        POISON
    }
}
