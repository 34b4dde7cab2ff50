package io.akkord.legacy.value;

import io.akkord.execution.value.OldValues;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;

/**
 * How a record has changed since release 0.4, beyond members that were only added.
 *
 * @param read converts a stored record, which has all members of release 0.4. If its class is gone, it may be returned as it is, for the
 *     change of the record around it
 * @param write is the reverse. It gets today's members, and its result may have further {@link OldRecord}s as members or in optional ones
 */
public record RecordChange(BiFunction<OldRecord, OldValues.Records, Object> read, UnaryOperator<OldRecord> write) {

    static final RecordChange NONE = ofMembers(stored -> stored, present -> present);

    /** The change of a class that is gone, and whose objects were only members of other records. */
    public static final RecordChange MERGED = new RecordChange((stored, _) -> stored, present -> present);

    /** Returns the change of a record that has kept its class. */
    public static RecordChange ofMembers(UnaryOperator<OldRecord> read, UnaryOperator<OldRecord> write) {
        return new RecordChange((stored, records) -> read.apply(stored).make(records), write);
    }

    /** Returns the change of a record that has gained members, which are false or empty throughout a stored graph. */
    static RecordChange ofAdded(String... members) {
        return ofMembers(stored -> stored, present -> present.without(members));
    }
}
