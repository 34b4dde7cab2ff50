package io.akkord.bag;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.internal.WorkerEnvironment;
import io.akkord.api.internal.memory.MemoryBudget;
import io.akkord.api.internal.scratch.Provisions;
import io.akkord.bag.value.Pair;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A partition that is computed again meets those of an earlier try, so each must be the same beside any neighbour. */
class ChangingMemoryTest extends InlineBags {
    private static final long SEED = 83;
    private static final int MEMORY = 128 << 10;
    private static final int PARTITION_SIZE = 600;
    private static final List<Integer> NUMBERS =
            new Random(SEED).ints(2 * PARTITION_SIZE, 0, 100_000).boxed().toList();

    /** Stands for another collection on the worker. */
    enum Neighbour {
        ABSENT,
        LARGE,
        RESTLESS,
        LATE;

        <T> T moveAt(T record) {
            SplittableRandom random =
                    new SplittableRandom(SEED + record.toString().hashCode());
            long bytes = switch (this) {
                case ABSENT -> 0;
                case LARGE -> MEMORY;
                case RESTLESS -> random.nextInt(MEMORY);
                case LATE -> NUMBERS.indexOf(record) % PARTITION_SIZE > PARTITION_SIZE / 3 ? MEMORY : 0;
            };
            MemoryBudget.of(WorkerEnvironment.current()).report(Neighbour.class, bytes);
            return record;
        }
    }

    static Stream<Named<Function<Bag<Integer>, Bag<?>>>> operations() {
        return Stream.of(
                Named.of("frequencies", bag -> bag.map(n -> n % 300).frequencies()),
                Named.of(
                        "distinct sets",
                        bag -> bag.map(n -> new LinkedHashSet<>(List.of(n % 11, n % 13)))
                                .distinct()),
                Named.of("sums of doubles", bag -> bag.reduceByKey(n -> n % 150, n -> 1.0 / (n + 1), Double::sum)),
                Named.of("joined texts", bag -> bag.reduceByKey(n -> n % 50, n -> n + " ", String::concat)),
                Named.of("a fold that iterates over a hash map", ChangingMemoryTest::frequentItems),
                Named.of(
                        "repartition after that fold", bag -> frequentItems(bag).repartition(3)),
                Named.of(
                        "a fold with transient state",
                        bag -> bag.foldBy(n -> n % 20, new Distinct(), Distinct::add, Distinct::merge)
                                .map(pair -> pair.second().items)),
                Named.of("groups", bag -> bag.groupBy(n -> n % 10)),
                Named.of("cogroups", bag -> bag.cogroup(bag, n -> n % 10, n -> n % 12)),
                Named.of("a join", bag -> bag.fullJoin(bag.sample(0.02, SEED), n -> n % 20, n -> n % 25)),
                Named.of("a sort with ties", bag -> bag.sortBy(n -> n % 20)),
                Named.of("a sample after repartition", bag -> bag.repartition(3).sample(0.5, SEED)));
    }

    @ParameterizedTest
    @MethodSource("operations")
    void everyPartitionIsTheSameWhateverMemoryTheNeighboursLeave(Function<Bag<Integer>, Bag<?>> operation) {
        String alone = partitions(operation, Neighbour.ABSENT, MEMORY);

        for (Neighbour neighbour : List.of(Neighbour.LARGE, Neighbour.RESTLESS, Neighbour.LATE)) {
            assertThat(partitions(operation, neighbour, MEMORY))
                    .as("seed %d, neighbour %s", SEED, neighbour)
                    .isEqualTo(alone);
        }
    }

    @ParameterizedTest
    @MethodSource("operations")
    void everyPartitionIsTheSameOnWorkersWithUnequalMemory(Function<Bag<Integer>, Bag<?>> operation) {
        String plenty = partitions(operation, Neighbour.ABSENT, 64 * MEMORY);
        for (int memory = MEMORY / 16; memory <= MEMORY; memory += memory / 2) {
            assertThat(partitions(operation, Neighbour.ABSENT, memory))
                    .as("seed %d, %d bytes", SEED, memory)
                    .isEqualTo(plenty);
        }
    }

    @Test
    void aFoldKeepsTheTransientStateOfItsAccumulatorWithinAPartition() {
        Bag<Integer> sizes = bags.of(NUMBERS, 1)
                .foldBy(n -> n % 2, new Distinct(), Distinct::add, Distinct::merge)
                .map(pair -> pair.second().items.size());

        assertThat(session.compute(sizes.partitions())).containsExactly(List.of(23, 23));
    }

    /** Returns text, because {@code equals} ignores the order within sets and maps. */
    private String partitions(Function<Bag<Integer>, Bag<?>> operation, Neighbour neighbour, int memory) {
        Bag<?> result = operation.apply(bags.of(NUMBERS, 2).map(n -> neighbour.moveAt(n)));
        try (Provisions worker = new Provisions(folder, new Provisions.Limits(memory, 1, List.of()), bytes -> {})) {
            return new WorkerEnvironment(worker)
                    .bind()
                    .call(() -> session.compute(result.map(record -> neighbour.moveAt(record))
                                    .partitions())
                            .toString());
        }
    }

    private static Bag<Pair<Integer, Map<Integer, Long>>> frequentItems(Bag<Integer> bag) {
        return bag.foldBy(n -> n % 20, new HashMap<>(), ChangingMemoryTest::count, (left, right) -> {
            right.forEach((item, count) -> left.merge(item, count, Long::sum));
            return left;
        });
    }

    /** The Space-Saving sketch. The order of the map breaks ties, and a decoded map may have another order. */
    private static Map<Integer, Long> count(Map<Integer, Long> counts, Integer item) {
        long inherited = 0;
        if (counts.size() == 20 && !counts.containsKey(item)) {
            inherited = counts.remove(Collections.min(counts.entrySet(), Map.Entry.comparingByValue())
                    .getKey());
        }
        counts.merge(item, inherited + 1, Long::sum);
        return counts;
    }

    /** A decoded copy forgets what it has seen. */
    static final class Distinct {
        final List<String> items = new ArrayList<>();
        private final transient Set<Integer> seen = new HashSet<>();

        Distinct add(Integer number) {
            if (seen.add(number % 23)) {
                items.add("item " + number % 23);
            }
            return this;
        }

        Distinct merge(Distinct other) {
            other.items.stream().filter(item -> !items.contains(item)).forEach(items::add);
            return this;
        }
    }
}
