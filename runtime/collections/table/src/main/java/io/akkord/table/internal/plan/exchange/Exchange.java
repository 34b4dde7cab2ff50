package io.akkord.table.internal.plan.exchange;

import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.plan.syntax.Expression;
import io.akkord.table.internal.plan.syntax.Field;
import io.akkord.table.internal.plan.syntax.NotDistributable;
import io.akkord.table.internal.stage.Slice;
import io.akkord.table.internal.stage.StageSizes;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Rows that a stage has divided into buckets by the hash of their keys, and the ways in which tasks can read them. */
record Exchange(Stages stages, StoredTable table, List<Field> fields, List<Expression> keys, int buckets) {

    /** The keys are hashed twice, or the engine's own hash tables would find the same last bits in all hashes of a bucket. */
    static Exchange write(Stages stages, Exchanges.Side side, int buckets) {
        NotDistributable.when(side.keys().stream().anyMatch(Expression::isVolatile), "a random key");
        String bucket = "hash(hash(" + Sql.list(side.keys(), Expression::sql) + ")) % " + buckets;
        return new Exchange(
                stages,
                stages.writeBuckets(side.rows(), bucket, buckets),
                side.rows().fields(),
                side.keys(),
                buckets);
    }

    Exchange measured() {
        return new Exchange(stages, stages.measured(table), fields, keys, buckets);
    }

    Optional<StageSizes> sizes() {
        return stages.sizesOf(table);
    }

    /** @param tasks must divide the number of buckets, so that the rows lie as if there had been one bucket for each task */
    Fragment readBy(int tasks) {
        Fragment rows = tasks == buckets
                ? stages.readBuckets(table, fields, buckets)
                : read(IntStream.range(0, tasks)
                        .mapToObj(task -> Slice.of(
                                0,
                                writers(),
                                IntStream.range(0, buckets / tasks).map(i -> task + i * tasks)))
                        .toList());
        return rows.spread(Partitioning.byHash(tasks, keys));
    }

    /** The rows in the partitions that they had before the exchange. */
    Fragment undone() {
        return read(IntStream.range(0, writers())
                .mapToObj(writer -> new Slice(writer, writer + 1, List.of(new Slice.Range(0, buckets))))
                .toList());
    }

    /** The rows by their buckets or by their writers, whichever gives the largest task less. */
    Fragment inSmallerPieces() {
        return sizes().filter(real -> real.rowsOfLargestBucket() < real.rowsOfLargestWriter())
                        .isPresent()
                ? readBy(buckets)
                : undone();
    }

    Fragment read(List<Slice> slices) {
        return stages.readBuckets(table, fields, buckets)
                .withInputs(input -> input.inSlices(slices))
                .spread(Partitioning.over(slices.size()));
    }

    private int writers() {
        return table.origin().partitions();
    }
}
