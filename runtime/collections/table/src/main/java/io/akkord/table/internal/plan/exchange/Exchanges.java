package io.akkord.table.internal.plan.exchange;

import io.akkord.table.internal.plan.syntax.Expression;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Fits the number of partitions of an exchange to the real size of its rows. They are first divided as the estimate suggests, so a
 * good estimate costs no further pass. Small buckets are then coalesced, and buckets that are far too large are divided again.
 */
record Exchanges(Stages stages) {
    /** Dividing rows again pays if tasks would get more than so many times their share. */
    private static final int TOLERANCE = 4;

    /** With so few readers, coalescing saves less than waiting for the sizes costs. */
    private static final int FEW_READERS = 4;

    record Side(Fragment rows, List<Expression> keys) {}

    /** Brings the rows of all sides that have equal keys into one partition. */
    List<Fragment> colocate(List<Side> sides) {
        List<Fragment> rows = sides.stream().map(Side::rows).toList();
        int readers = stages.bucketsFor(rows);
        if (readers == 1 && rows.stream().anyMatch(stages::mayBeTooLarge)) {
            return colocate(sides.stream()
                    .map(side -> new Side(stages.measured(side.rows()), side.keys()))
                    .toList());
        }
        if (readers == 1
                || !stages.isAdaptive()
                || (readers <= FEW_READERS && rows.stream().allMatch(Fragment::isCertain))
                || isSmall(rows, readers)) {
            return sides.stream()
                    .map(side -> stages.hash(side.rows(), side.keys(), readers))
                    .toList();
        }
        return coalesced(widened(sides.stream()
                .map(side -> Exchange.write(stages, side, readers))
                .toList()));
    }

    /** Whether no distribution of these rows could make much of a difference. */
    boolean isSmall(List<Fragment> rows, int readers) {
        return readers <= FEW_READERS
                && stages.fitsOneTask(
                        rows.stream().mapToDouble(Fragment::mostBytes).sum() / 2);
    }

    /** Measures exchanges that have the same number of buckets, and writes them again if they need many more. */
    List<Exchange> widened(List<Exchange> written) {
        List<Exchange> measured = written.stream().map(Exchange::measured).toList();
        int wanted = readersFor(measured);
        return !isTooNarrow(measured)
                ? measured
                : measured.stream()
                        .map(each -> Exchange.write(stages, new Side(each.inSmallerPieces(), each.keys()), wanted))
                        .toList();
    }

    /** An estimate is never a reason to divide rows again. */
    boolean isTooNarrow(List<Exchange> measured) {
        return measured.stream().allMatch(each -> each.sizes().isPresent())
                && readersFor(measured) > TOLERANCE * measured.getFirst().buckets();
    }

    List<Fragment> coalesced(List<Exchange> measured) {
        int buckets = measured.getFirst().buckets();
        int tasks = IntStream.range(readersFor(measured), buckets)
                .filter(count -> buckets % count == 0)
                .findFirst()
                .orElse(buckets);
        return measured.stream().map(each -> each.readBy(tasks)).toList();
    }

    int readersFor(List<Exchange> measured) {
        return stages.bucketsFor(
                measured.stream().map(each -> each.readBy(each.buckets())).toList());
    }
}
