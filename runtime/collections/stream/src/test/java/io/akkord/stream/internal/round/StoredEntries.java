package io.akkord.stream.internal.round;

import io.akkord.api.Session;
import io.akkord.stream.internal.store.PartitionId;
import io.akkord.stream.internal.store.Replica;
import io.akkord.stream.internal.store.SortedStore;
import io.akkord.stream.internal.store.StateVersion;
import java.io.IOException;

/** Looks into the state of a stream that has stopped. */
public final class StoredEntries {
    private StoredEntries() {}

    /** The number of entries and timers of all operators. */
    public static int count(Session session, String stream) throws IOException {
        Series series = Series.of(session, stream);
        Checkpoint last =
                Recovery.of(series.recent(series.rounds())).orElseThrow().checkpoint();
        int count = 0;
        for (StateVersion version : last.versions()) {
            try (Replica replica = new Replica(new PartitionId(last.life().folder(), 0, 0))) {
                replica.moveTo(version);
                try (SortedStore.Cursor entries = replica.store().scanAll()) {
                    while (entries.next() != null) {
                        count++;
                    }
                }
            }
        }
        return count;
    }
}
