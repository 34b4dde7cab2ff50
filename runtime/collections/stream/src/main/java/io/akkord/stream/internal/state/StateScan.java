package io.akkord.stream.internal.state;

import io.akkord.api.Operation1;
import io.akkord.stream.internal.store.PartitionId;
import io.akkord.stream.internal.store.Replica;
import io.akkord.stream.internal.store.SortedStore;
import io.akkord.stream.internal.store.StateVersion;
import io.akkord.stream.value.StreamException;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/** Reads a whole partition with the running code, and throws a {@link StreamException} at the first entry that does not fit it. */
public record StateScan(PartitionId id, DeclaredTypes declared) implements Operation1<StateVersion, Boolean> {

    @Override
    public Boolean apply(StateVersion version) throws IOException {
        EntryCodec codec = new EntryCodec();
        try (Replica replica = new Replica(id)) {
            replica.moveTo(version);
            try (SortedStore.Cursor entries =
                    RecordBuffer.unpacked(replica.store().scanAll())) {
                for (Map.Entry<byte[], byte[]> stored = entries.next(); stored != null; stored = entries.next()) {
                    check(codec.row(stored), codec);
                }
            }
        }
        return true;
    }

    private void check(PartitionState.Row row, EntryCodec codec) {
        declared.requireKey(row.key().value());
        requireFound(codec.key(row.key().value()), row.key().canonical());
        StateEntry entry = row.entry();
        if (entry.role() == StateEntry.MAP_ENTRY) {
            requireFound(codec.key(((List<?>) entry.value()).getFirst()), row.suffix());
        } else if (entry.role() != StateEntry.UNDECLARED) {
            declared.requireValue(entry.role(), entry.value());
        }
    }

    private static void requireFound(StateKey key, byte[] stored) {
        byte[] now = key.canonical();
        if (!Arrays.equals(now, 0, now.length, stored, Math.max(0, stored.length - now.length), stored.length)) {
            throw new StreamException("a class in the keys of type "
                    + key.value().getClass().getName() + " has changed, and keys cannot be migrated");
        }
    }
}
