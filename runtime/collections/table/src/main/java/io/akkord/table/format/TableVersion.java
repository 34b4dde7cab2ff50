package io.akkord.table.format;

import java.time.Instant;
import java.util.List;

/**
 * Selects the version of a Delta Lake or Iceberg table to read (time travel). The result has the columns of that
 * version, except that an Iceberg branch has the current columns.
 *
 * <pre>{@code
 * Tables.in(akkord).delta("s3://lake/orders", TableVersion.number(7)).show();
 * }</pre>
 *
 * @param given the options that identify the version; empty for the latest version
 */
public record TableVersion(List<Option> given) {
    /** Creates a version selector with an immutable copy of the options. */
    public TableVersion {
        given = List.copyOf(given);
    }

    /** Selects the version that is current when an action plans its query. */
    public static TableVersion latest() {
        return new TableVersion(List.of());
    }

    /** Selects a Delta version, or an Iceberg metadata file, by its number. */
    public static TableVersion number(long version) {
        return of("version", version);
    }

    /** Selects the last version that was committed at or before the given time. */
    public static TableVersion asOf(Instant time) {
        return of("timestamp", time);
    }

    /** Selects an Iceberg snapshot by its ID. */
    public static TableVersion snapshot(long id) {
        return of("snapshot_from_id", id);
    }

    /** Selects the snapshot to which an Iceberg branch or tag points. */
    public static TableVersion ref(String name) {
        return of("ref", name);
    }

    private static TableVersion of(String option, Object value) {
        return new TableVersion(List.of(new Option(option, List.of(value.toString()))));
    }
}
