package io.akkord.samples.bench.cluster;

import io.akkord.api.Parts;
import io.akkord.api.Task;
import io.akkord.samples.bench.Merge;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** An exchange of distinct numbers, whose checksum changes if any number is lost, repeated, reordered or given to the wrong reader. */
public final class NumberExchange {

    private static final int NUMBERS = 2_000_000;
    private static final int FAN_IN = 16;

    private NumberExchange() {}

    public static Parts<long[]> write(int writer, int width) {
        return Parts.of(IntStream.range(0, width)
                .mapToObj(reader -> part(writer, reader, width))
                .toList());
    }

    private static long[] part(int writer, int reader, int width) {
        int length = Math.max(1, NUMBERS / width / width);
        long first = ((long) writer * width + reader) * length;
        return LongStream.range(first, first + length).toArray();
    }

    /** It takes at least so long, which leaves time to kill workers in the middle of the exchange. */
    private static long read(List<long[]> parts, int reader, int millis) throws InterruptedException {
        TimeUnit.MILLISECONDS.sleep(millis);
        return checksum(parts, reader);
    }

    private static long checksum(List<long[]> parts, int reader) {
        return (2L * reader + 1) * Arrays.deepHashCode(parts.toArray());
    }

    static Task<Long> graph(int width, int readMillis) {
        List<Task<List<long[]>>> exchanged = Parts.exchange(
                IntStream.range(0, width)
                        .mapToObj(writer -> Task.call(NumberExchange::write, writer, width))
                        .toList(),
                width);
        return Task.reduce(
                IntStream.range(0, width)
                        .mapToObj(reader -> exchanged.get(reader).map(parts -> read(parts, reader, readMillis)))
                        .toList(),
                FAN_IN,
                Merge::add);
    }

    static long expected(int width) {
        return IntStream.range(0, width)
                .mapToLong(reader -> checksum(
                        IntStream.range(0, width)
                                .mapToObj(writer -> part(writer, reader, width))
                                .toList(),
                        reader))
                .sum();
    }
}
