package io.akkord.bag;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.Operation1;
import io.akkord.api.Task;
import java.time.DayOfWeek;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Random chains of all operations, in any partitions and with any budget, beside the same with streams. */
class RandomProgramsTest extends InlineBags {
    record Key(DayOfWeek day, List<Long> rest) {}

    /** Keys of many types, each of a number from 0 on. */
    record Keying(int type, int modulus) implements Operation1<Long, Object> {
        @Override
        public Object apply(Long record) {
            long n = Math.floorMod(record, modulus);
            return switch (type) {
                case 0 -> n == 0 ? null : "key " + n;
                case 1 -> new Key(DayOfWeek.of((int) n % 7 + 1), List.of(n / 7));
                case 2 -> record % 2 == 0 ? Set.of(n, -1L) : new TreeSet<>(List.of(n, -1L));
                default -> n;
            };
        }
    }

    record Both(Bag<Long> bag, List<Long> list) {
        Both(Bag<Long> bag, Stream<Long> stream) {
            this(bag, stream.toList());
        }

        Both sorted() {
            return new Both(bag.sortBy(n -> n), list.stream().sorted());
        }

        Stream<List<Long>> groups(Keying key) {
            return list.stream().map(key::apply).distinct().map(each -> having(key, each));
        }

        List<Long> having(Keying key, Object value) {
            return list.stream()
                    .filter(n -> Objects.equals(key.apply(n), value))
                    .toList();
        }
    }

    static LongStream seeds() {
        return LongStream.range(0, Long.getLong("programs", 100));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void aBagGivesWhatStreamsGive(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        Both both = source(random);
        for (int steps = random.nextInt(1, 5); steps > 0 && both.list.size() < 400; steps--) {
            both = random.nextInt(3) == 0
                    ? ordered(both, random)
                    : keyed(both, random).sorted();
        }
        BagTasks<Long> tasks = both.bag.tasks();
        int count = random.nextInt(9);
        List<Long> list = both.list;

        assertThat(session.<Object>compute(List.<Task<?>>of(
                        tasks.toList(),
                        tasks.count(),
                        tasks.take(count),
                        tasks.topK(count, n -> n % 5),
                        tasks.bottomK(count, n -> n % 5),
                        tasks.reduce((a, b) -> b))))
                .containsExactly(
                        list,
                        (long) list.size(),
                        list.stream().limit(count).toList(),
                        list.stream()
                                .sorted(Comparator.comparing(n -> -(n % 5)))
                                .limit(count)
                                .toList(),
                        list.stream()
                                .sorted(Comparator.comparing(n -> n % 5))
                                .limit(count)
                                .toList(),
                        list.stream().reduce((a, b) -> b));
    }

    private Both source(SplittableRandom random) {
        List<Long> list = random.longs(random.nextInt(8) == 0 ? 0 : random.nextInt(150), -20, 60)
                .boxed()
                .toList();
        return new Both(bags.withSpillBytes(1L << random.nextInt(6, 17)).of(list, random.nextInt(1, 5)), list);
    }

    private Both other(Both same, SplittableRandom random) {
        return random.nextInt(3) == 0 ? same : source(random);
    }

    private Both ordered(Both in, SplittableRandom random) {
        int m = random.nextInt(1, 6);
        Stream<Long> stream = in.list.stream();
        Both other = other(in, random);
        return switch (random.nextInt(8)) {
            case 0 -> new Both(in.bag.map(n -> n * m), stream.map(n -> n * m));
            case 1 -> new Both(in.bag.filter(n -> n % m != 0), stream.filter(n -> n % m != 0));
            case 2 ->
                new Both(
                        in.bag.flatMap(n -> Collections.nCopies(Math.floorMod(n, 3), n)),
                        stream.flatMap(n -> Collections.nCopies(Math.floorMod(n, 3), n).stream()));
            case 3 -> new Both(in.bag.mapPartitions(all -> all.map(n -> n + m)), stream.map(n -> n + m));
            case 4 -> new Both(in.bag.union(other.bag), Stream.concat(stream, other.list.stream()));
            case 5 -> new Both(bags.fromPartitions(in.bag.partitions()), stream);
            case 6 -> new Both(in.bag.sortByDescending(n -> n % m), stream.sorted(Comparator.comparing(n -> -(n % m))));
            default ->
                new Both(
                        in.bag.sortBy(n -> n % m == 0 ? null : n % m),
                        stream.sorted(Comparator.comparing(n -> n % m == 0 ? m : n % m)));
        };
    }

    private Both keyed(Both in, SplittableRandom random) {
        Keying key = new Keying(random.nextInt(4), random.nextInt(8, 70));
        return switch (random.nextInt(10)) {
            case 0 -> new Both(in.bag.distinct(), in.list.stream().distinct());
            case 1 ->
                new Both(
                        in.bag.frequencies().map(p -> digest(p.first(), p.second())),
                        in.list.stream().distinct().map(n -> digest(n, Collections.frequency(in.list, n))));
            case 2 ->
                new Both(
                        in.bag.reduceByKey(key, n -> n + ",", String::concat).map(p -> digest(p.second())),
                        in.groups(key)
                                .map(group ->
                                        digest(group.stream().map(n -> n + ",").collect(Collectors.joining()))));
            case 3 ->
                new Both(
                        in.bag
                                .foldBy(
                                        key,
                                        new ArrayList<Long>(),
                                        (all, n) -> append(all, List.of(n)),
                                        RandomProgramsTest::append)
                                .map(p -> digest(p.second())),
                        in.groups(key).map(group -> digest(group)));
            case 4 ->
                new Both(
                        in.bag
                                .groupBy(key)
                                .map(p -> digest(
                                        p.second(),
                                        Objects.equals(
                                                p.first(),
                                                key.apply(p.second().iterator().next())))),
                        in.groups(key).map(group -> digest(group, true)));
            case 5 -> new Both(in.bag.repartition(random.nextInt(1, 6)), in.list);
            default -> joined(in, other(in, random), key, random.nextInt(5));
        };
    }

    private static Both joined(Both a, Both b, Keying key, int kind) {
        Stream<Long> inner = a.list.stream()
                .flatMap(n -> b.having(key, key.apply(n)).stream().map(m -> digest(n, m)));
        Stream<Long> left = a.list.stream()
                .filter(n -> b.having(key, key.apply(n)).isEmpty())
                .map(n -> digest(n, null));
        Stream<Long> right = b.list.stream()
                .filter(n -> a.having(key, key.apply(n)).isEmpty())
                .map(n -> digest(null, n));
        return switch (kind) {
            case 0 -> new Both(a.bag.join(b.bag, key, key).map(p -> digest(p.first(), p.second())), inner);
            case 1 ->
                new Both(
                        a.bag.leftJoin(b.bag, key, key)
                                .map(p -> digest(p.first(), p.second().orElse(null))),
                        Stream.concat(inner, left));
            case 2 ->
                new Both(
                        a.bag.rightJoin(b.bag, key, key)
                                .map(p -> digest(p.first().orElse(null), p.second())),
                        Stream.concat(inner, right));
            case 3 ->
                new Both(
                        a.bag.fullJoin(b.bag, key, key)
                                .map(p -> digest(
                                        p.first().orElse(null), p.second().orElse(null))),
                        Stream.concat(inner, Stream.concat(left, right)));
            default ->
                new Both(
                        a.bag.cogroup(b.bag, key, key).map(both -> digest(both.left(), both.right())),
                        Stream.concat(a.list.stream(), b.list.stream())
                                .map(key::apply)
                                .distinct()
                                .map(each -> digest(a.having(key, each), b.having(key, each))));
        };
    }

    private static ArrayList<Long> append(ArrayList<Long> all, List<Long> more) {
        all.addAll(more);
        return all;
    }

    private static long digest(Object... values) {
        return Arrays.toString(values).hashCode();
    }
}
