package io.akkord.samples.bench.state;

import io.akkord.api.Session;
import io.akkord.bag.value.Pair;
import io.akkord.cluster.cli.output.Json;
import io.akkord.samples.support.Load;
import io.akkord.stream.StreamHandle;
import io.akkord.stream.StreamOptions;
import io.akkord.stream.Streams;
import io.akkord.stream.connect.BatchId;
import io.akkord.stream.connect.Sink;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.IntStream;

/** Counts records by key in this JVM, and measures the batches at their sink. A JVM runs one measurement at a time. */
final class StateBench {

    /** The batches between filling the state and measuring. */
    private static final int SETTLING_BATCHES = 100;

    private static final Map<Long, Arrival> ARRIVALS = new ConcurrentSkipListMap<>();

    /** The times are means for one batch. The processor time is that of the whole process, with its compactions and collections. */
    record Cost(int keys, double cpuMillis, double wallMillis, long stateBytes, boolean isRight) {

        Json json() {
            return Json.object()
                    .put("keys", keys)
                    .put("cpuMillisPerBatch", cpuMillis)
                    .put("wallMillisPerBatch", wallMillis)
                    .put("stateBytes", stateBytes);
        }

        String text() {
            return String.format(
                    Locale.ROOT,
                    "%,12d keys in %,.1f MB: a batch takes %.1f ms of processor time and %.1f ms of wall time; the sums are %s",
                    keys,
                    stateBytes / 1e6,
                    cpuMillis,
                    wallMillis,
                    isRight ? "right" : "WRONG");
        }
    }

    private record Arrival(double cpuSeconds, long nanos, long checksum) {}

    record Meter() implements Sink<Pair<String, Long>> {

        @Override
        public void write(BatchId batch, List<? extends Pair<String, Long>> sums) {
            long checksum = sums.stream()
                    .mapToLong(sum -> hash(sum.first(), sum.second()))
                    .sum();
            ARRIVALS.putIfAbsent(batch.number(), new Arrival(Load.cpuSeconds(), System.nanoTime(), checksum));
        }
    }

    private StateBench() {}

    static Cost measure(Session session, String name, int keys, int batches) {
        ARRIVALS.clear();
        Touches source = new Touches(keys, SETTLING_BATCHES + batches);
        StreamHandle stream = Streams.in(session)
                .read(source, Touches.Touch::decode, Touches.Touch::time)
                .keyBy(Touches.Touch::key)
                .<Long>reduce(Duration.ofDays(365), touch -> 1L, Long::sum)
                .filter(sum -> sum.second() > 1)
                .start(name, new Meter(), StreamOptions.DEFAULT.availableNow().acceptingDisorder());
        long stateBytes = stream.await().stateBytes();
        stream.delete();
        List<Arrival> arrivals = List.copyOf(ARRIVALS.values());
        Arrival first = arrivals.get(SETTLING_BATCHES - 1);
        Arrival last = arrivals.get(source.batches() - 1);
        return new Cost(
                keys,
                (last.cpuSeconds() - first.cpuSeconds()) * 1e3 / batches,
                (last.nanos() - first.nanos()) / 1e6 / batches,
                stateBytes,
                arrivals.stream().mapToLong(Arrival::checksum).sum() == expectedChecksum(source));
    }

    /** Covers every sum that the stream gives after the filling. Sorting needs no memory for the keys that are not touched. */
    private static long expectedChecksum(Touches source) {
        int[] touched = IntStream.range(0, source.batches())
                .flatMap(batch -> IntStream.of(source.keysOf(batch)))
                .sorted()
                .toArray();
        long checksum = 0;
        long sum = 0;
        for (int i = 0; i < touched.length; i++) {
            sum = i > 0 && touched[i] == touched[i - 1] ? sum + 1 : 2;
            checksum += hash(Touches.keyName(touched[i]), sum);
        }
        return checksum;
    }

    private static long hash(String key, long sum) {
        return new SplittableRandom(((long) key.hashCode() << Integer.SIZE) + sum).nextLong();
    }
}
