package io.akkord.bag;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.OperationRefusedException;
import io.akkord.api.internal.WorkerEnvironment;
import io.akkord.api.internal.memory.MemoryBudget;
import io.akkord.api.internal.scratch.Provisions;
import io.akkord.bag.value.Pair;
import java.io.IOException;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What users' functions may do. */
class FunctionsTest extends InlineBags {
    private static final AtomicInteger CLOSED = new AtomicInteger();

    private static int[] add(int[] sum, int[] more) {
        sum[0] += more[0];
        more[0] = -100;
        return sum;
    }

    private static String fail(String record) throws IOException {
        throw new IOException("no " + record);
    }

    @Test
    void changingARecordChangesNoOtherReadersRecord() {
        Bag<int[]> shared = bags.fromPartitions(bags.of(List.of(new int[] {1})).partitions());

        assertThat(shared.map(a -> a[0]++).union(shared.map(a -> a[0]--)).toList())
                .containsExactly(1, 1);
    }

    @Test
    void eachPairOfAJoinHasItsOwnRecords() {
        Bag<int[]> ones = bags.of(List.of(new int[] {1}, new int[] {1}));

        assertThat(ones.join(ones, a -> a, a -> a)
                        .map(p -> add(p.first(), p.second())[0])
                        .toList())
                .containsExactly(2, 2, 2, 2);
    }

    @Test
    void oneBufferMayBeFilledForEachRecord() {
        int[] buffer = {0};
        Bag<int[]> filled = bags.of(List.of(2, 3, 2, 1), 1).map(n -> {
            buffer[0] = n;
            return buffer;
        });

        assertThat(filled.toList()).extracting(a -> a[0]).containsExactly(2, 3, 2, 1);
        assertThat(filled.topK(2, a -> a[0])).extracting(a -> a[0]).containsExactly(3, 2);
        assertThat(filled.reduce(FunctionsTest::add).orElseThrow()).containsExactly(8);
        assertThat(filled.reduceByKey(a -> a, FunctionsTest::add).toList())
                .extracting(p -> p.second()[0])
                .containsExactlyInAnyOrder(4, 3, 1);
        assertThat(filled.foldBy(a -> a, buffer, FunctionsTest::add, FunctionsTest::add)
                        .toList())
                .extracting(p -> p.second()[0])
                .containsExactlyInAnyOrder(4, 3, 1);
        assertThat(buffer).containsExactly(0);
    }

    @Test
    void eachTaskHasItsOwnCopyOfWhatWasCaptured() {
        int[] calls = {0};

        assertThat(bags.of(List.of(1, 2, 3, 4), 2).map(n -> calls[0]++).toList())
                .containsExactly(0, 1, 0, 1);
    }

    @Test
    void aSpilledGroupCanBeReturned() {
        assertThat(bags.withSpillBytes(1)
                        .of(List.of(1, 2, 3))
                        .groupBy(n -> "all")
                        .toList())
                .containsExactly(new Pair<>("all", List.of(1, 2, 3)));
    }

    @Test
    void whatIsSpilledIsToldAndDeletedAlsoIfAFunctionFails() {
        Provisions.Limits limits = new Provisions.Limits(1 << 22, 1, List.of());
        int[] made = {0};
        Bag<String> texts = bags.of(List.of(1))
                .mapPartitions(seed -> new Random(1).longs(50_000).mapToObj(Long::toString))
                .map(text -> ++made[0] == 50_000 ? fail(text) : text);
        try (Provisions worker = new Provisions(folder, limits, bytes -> {})) {
            new WorkerEnvironment(worker).bind().run(() -> {
                assertThat(failureOf(texts.distinct())).isInstanceOf(IOException.class);

                assertThat(worker.spilledBytes()).isGreaterThan(500_000);
                assertThat(worker.scratch()).isDirectoryNotContaining("glob:**.blob");
            });
        }
    }

    @Test
    void aCheckedExceptionIsTheCauseAsItWasThrown() {
        Throwable cause =
                failureOf(bags.of(List.of("tea")).map(FunctionsTest::fail).distinct());

        assertThat(cause)
                .isExactlyInstanceOf(IOException.class)
                .hasMessage("no tea")
                .hasNoCause();
        assertThat(cause.getStackTrace()[0].getMethodName()).isEqualTo("fail");
    }

    @Test
    void whatCannotTravelIsRefusedBeforeAnythingRuns() {
        Thread thread = Thread.currentThread();

        assertThatThrownBy(bags.of(List.of(1)).map(n -> thread.getName())::count)
                .isInstanceOf(OperationRefusedException.class)
                .hasMessageContaining("captured argument 0");
    }

    @Test
    void stepsStreamSoThatTakeEndsAnEndlessPartition() {
        Bag<Integer> endless = bags.of(List.of(0))
                .mapPartitions(none -> Stream.iterate(0, n -> n + 1).onClose(CLOSED::incrementAndGet));

        assertThat(endless.filter(n -> n % 2 == 1).flatMap(n -> List.of(n, n)).take(3))
                .containsExactly(1, 1, 3);
        assertThat(CLOSED).hasValue(1);
    }

    @Test
    void manyPartitionsAreSummedUpInTheirOrder() {
        List<String> digits = IntStream.range(0, 70).mapToObj(String::valueOf).toList();

        assertThat(bags.of(digits, 70).reduce(String::concat)).contains(String.join("", digits));
    }

    @Test
    void aSampleDependsOnItsSeedAndDiffersBetweenPartitions() {
        Bag<Integer> numbers = bags.of(IntStream.range(0, 2000).boxed().toList(), 1);
        Bag<Integer> twice = numbers.union(numbers);

        assertThat(twice.sample(0.1, 1).toList())
                .hasSizeBetween(340, 460)
                .isEqualTo(twice.sample(0.1, 1).toList())
                .isNotEqualTo(twice.sample(0.1, 2).toList());
        assertThat(session.compute(twice.sample(0.1, 1).partitions())).doesNotHaveDuplicates();
    }

    @Test
    void aBagSpillsWhatOtherCollectionsLeaveNoRoomForAndGivesTheSameResult() throws InterruptedException {
        Bag<String> texts = bags.of(List.of(1))
                .mapPartitions(seed -> new Random(1).longs(20_000, 0, 15_000).mapToObj(Long::toString))
                .distinct();
        try (Provisions worker = new Provisions(folder, new Provisions.Limits(24 << 20, 1, List.of()), bytes -> {})) {
            new WorkerEnvironment(worker).bind().call(() -> {
                List<String> alone = texts.toList();
                assertThat(worker.spilledBytes()).isZero();

                try (MemoryBudget.Claim training =
                        MemoryBudget.of(WorkerEnvironment.current()).reserve(24 << 20)) {
                    assertThat(texts.toList()).isEqualTo(alone);
                }
                assertThat(worker.spilledBytes()).isPositive();
                return null;
            });
        }
    }
}
