package io.akkord.legacy.value;

import java.util.Map;

/** The changes of the records of arrays. */
final class ArrayRecords {

    /** The tasks of a stored graph do not have the versions of their files. */
    static final Map<String, RecordChange> CHANGES =
            Map.of("io.akkord.array.store.StoredPart", RecordChange.ofAdded("version"));

    private ArrayRecords() {}
}
