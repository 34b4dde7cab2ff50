package io.akkord.table.format;

import java.time.Instant;
import java.util.List;

/** Which version of a Delta Lake or Iceberg table is read. It has the columns that the table had at that version. */
public record TableVersion(List<Option> given) {
    public TableVersion {
        given = List.copyOf(given);
    }

    /** The version that is current when an action plans its query. */
    public static TableVersion latest() {
        return new TableVersion(List.of());
    }

    /** The version of a Delta table with this number, or the metadata file of an Iceberg table with this number. */
    public static TableVersion number(long version) {
        return of("version", version);
    }

    /** The last version that was committed at or before this time. */
    public static TableVersion asOf(Instant time) {
        return of("timestamp", time);
    }

    /** The snapshot of an Iceberg table with this id. */
    public static TableVersion snapshot(long id) {
        return of("snapshot_from_id", id);
    }

    /** The snapshot to which a branch or a tag of an Iceberg table points. */
    public static TableVersion ref(String name) {
        return of("ref", name);
    }

    private static TableVersion of(String option, Object value) {
        return new TableVersion(List.of(new Option(option, List.of(value.toString()))));
    }
}
