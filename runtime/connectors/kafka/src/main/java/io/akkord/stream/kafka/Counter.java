package io.akkord.stream.kafka;

import java.util.OptionalLong;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;

/**
 * How far a sink has come. It is stored as the offset of a group, and what it says about a partly written batch is stored as
 * the metadata of that offset.
 *
 * @param batches all batches with lower numbers are complete
 * @param position how many records of the batch with that number are written
 * @param size how many records that batch had then. Rejections make it shorter
 * @param checksum identifies the records before the position
 */
record Counter(long batches, int position, int size, int checksum) {

    /** The counter before the first record of a batch. */
    static Counter before(long batch) {
        return new Counter(batch, 0, 0, 0);
    }

    static Counter of(OffsetAndMetadata stored) {
        String[] parts = stored.metadata().split(" ");
        return parts.length < 3
                ? before(stored.offset())
                : new Counter(
                        stored.offset(),
                        Integer.parseInt(parts[0]),
                        Integer.parseInt(parts[1]),
                        Integer.parseInt(parts[2]));
    }

    OffsetAndMetadata toOffset() {
        return new OffsetAndMetadata(batches, position == 0 ? "" : position + " " + size + " " + checksum);
    }

    OptionalLong lastComplete() {
        return batches == 0 ? OptionalLong.empty() : OptionalLong.of(batches - 1);
    }

    OptionalLong lastBegun() {
        return position > 0 ? OptionalLong.of(batches) : lastComplete();
    }
}
