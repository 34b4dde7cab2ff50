package io.akkord.stream.internal.outbox;

import io.akkord.stream.connect.Source;
import io.akkord.stream.connect.SourceRecord;
import io.akkord.stream.internal.StreamLog;
import io.akkord.stream.internal.points.ConnectorPoints;
import io.akkord.stream.internal.task.Origin;
import io.akkord.stream.value.SetAside;
import io.akkord.stream.value.StreamException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads the source records of rejected records again, for their dead letters. Storing them with every record would double
 * the size of the outbox.
 *
 * @param sources by their ids
 */
record Originals(Map<Integer, Source> sources) {

    /** Returns a dead letter for each record, in their order. It lacks the original if the source no longer has that. */
    List<SetAside> letters(List<Map.Entry<Item, String>> reasons) throws Exception {
        Map<Segment.ReadSlice, Map<Long, Optional<SourceRecord>>> found = new LinkedHashMap<>();
        reasons.stream()
                .map(Map.Entry::getKey)
                .forEach(item -> item.slice()
                        .ifPresent(slice -> found.computeIfAbsent(slice, first -> new HashMap<>())
                                .put(item.offset(), Optional.empty())));
        for (Map.Entry<Segment.ReadSlice, Map<Long, Optional<SourceRecord>>> wanted : found.entrySet()) {
            read(wanted.getKey(), wanted.getValue());
        }
        List<SetAside> letters = new ArrayList<>();
        for (Map.Entry<Item, String> rejected : reasons) {
            Item item = rejected.getKey();
            String reason = rejected.getValue();
            letters.add(item.slice()
                    .flatMap(slice -> Objects.requireNonNull(found.get(slice))
                            .getOrDefault(item.offset(), Optional.empty())
                            .map(raw -> new Origin.Read(slice.split(), raw, 0).describe(SetAside.Kind.POISON, reason)))
                    .orElseGet(() -> item.describe(reason)));
        }
        return letters;
    }

    private void read(Segment.ReadSlice slice, Map<Long, Optional<SourceRecord>> wanted) throws Exception {
        Source source = sources.get(slice.source());
        if (source == null) {
            return;
        }
        try {
            ConnectorPoints.read(source, slice.range(), new Source.Receiver() {
                @Override
                public void accept(long offset, byte @Nullable [] bytes) {
                    accept(new SourceRecord(slice.split(), offset, null, bytes, List.of(), Optional.empty()));
                }

                @Override
                public void accept(SourceRecord record) {
                    wanted.replace(record.offset(), Optional.of(record));
                }

                @Override
                public void lost(String description) {
                    // The other records of the range may still be there.
                }
            });
        } catch (StreamException gone) {
            StreamLog.warn("A dead letter has only the text of its record: " + gone.getMessage());
        }
    }
}
