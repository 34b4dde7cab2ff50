package io.akkord.stream.internal.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.internal.bytes.PackedReader;
import io.akkord.stream.internal.store.PartitionId;
import io.akkord.stream.internal.store.Replica;
import io.akkord.stream.internal.store.SortedStore;
import io.akkord.stream.internal.store.StateFolder;
import io.akkord.stream.internal.store.Transaction;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RecordBufferTest {
    private final Random random = new Random(1);
    private final NavigableMap<byte[], byte[]> expected = new TreeMap<>(Arrays::compareUnsigned);

    private Map.Entry<byte[], byte[]> draw() {
        byte[] key = KeySpace.BUFFER
                .start()
                .sortableLong(random.nextInt(50))
                .fixedLong(random.nextLong())
                .toBytes();
        byte[] value = new byte[1 + random.nextInt(random.nextInt(50) == 0 ? 6000 : 200)];
        random.nextBytes(value);
        expected.put(key, value);
        return Map.entry(key, value);
    }

    @Test
    void overlappingRunsAndSingleRecordsLeaveInOrderHoweverTheBatchesAreCut() throws IOException {
        try (Replica replica = new Replica(new PartitionId(StateFolder.create("unused"), 0, 0))) {
            for (int batch = 0; batch < 40; batch++) {
                try (Transaction transaction = new Transaction(replica.store())) {
                    RecordBuffer buffer = new RecordBuffer(transaction, 0);
                    Stream.generate(this::draw).limit(random.nextInt(3)).forEach(buffer::add);
                    for (int left = random.nextInt(200); left > 0 && !expected.isEmpty(); left--) {
                        Map.Entry<byte[], byte[]> first = buffer.peek();
                        assertThat(first.getValue())
                                .isEqualTo(expected.pollFirstEntry().getValue());
                        buffer.remove(first);
                    }
                    buffer.addAll(new ArrayList<>(Stream.generate(this::draw)
                            .limit(random.nextInt(300))
                            .toList()));
                    buffer.flush();
                    replica.apply(new PackedReader(transaction.changes()));
                }
            }

            List<byte[]> left = new ArrayList<>();
            try (SortedStore.Cursor all = RecordBuffer.unpacked(replica.store().scanAll())) {
                Stream.generate(all::next).takeWhile(entry -> entry != null).forEach(entry -> left.add(entry.getKey()));
            }
            left.sort(Arrays::compareUnsigned);
            assertThat(left).isNotEmpty().containsExactlyElementsOf(expected.keySet());
        }
    }
}
