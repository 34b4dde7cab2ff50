package io.akkord.bag.internal.exchange;

import io.akkord.api.Blob;
import io.akkord.api.Operation1;
import io.akkord.api.Parts;
import io.akkord.api.Portable;
import io.akkord.api.StableHash;
import io.akkord.bag.internal.flow.BagStep;
import io.akkord.bag.internal.flow.Direction;
import io.akkord.bag.internal.flow.Ending;
import io.akkord.bag.internal.flow.Feed;
import io.akkord.bag.internal.flow.StageScope;
import io.akkord.bag.internal.run.Run;
import io.akkord.bag.internal.run.RunEntry;
import io.akkord.bag.internal.run.RunMerge;
import io.akkord.bag.internal.run.Sorter;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/**
 * Sorting by regular sampling: each partition is sorted and gives keys at even distances, these give the {@link Bounds}, each sorted
 * partition is cut at them, and the pieces of each range are merged. It is stable, and what comes before it runs once.
 */
public final class RangeSort {
    /** The parts of a {@link Sort}. */
    public static final int RUN = 0;

    public static final int SAMPLES = 1;

    private static final int SAMPLES_PER_PARTITION = 64;

    private RangeSort() {}

    public record Sort<T>(Portable<Operation1<? super T, ?>> key, Direction direction, int firstPartition)
            implements Ending<T, Parts<Object>> {
        @Override
        public Parts<Object> finish(Iterator<T> records, StageScope scope) throws Exception {
            Operation1<? super T, ?> keyOf = key.get();
            Sorter sorter = new Sorter(RunEntry.byKey(direction, scope), scope);
            long count = 0;
            for (; records.hasNext(); count++) {
                T record = records.next();
                sorter.add(new RunEntry(scope.encode(keyOf.apply(record)), RunEntry.NOTHING, scope.encode(record)));
            }
            Sampler sampler = new Sampler(firstPartition + scope.partition(), count / SAMPLES_PER_PARTITION + 1, scope);
            Blob run = Run.toBlob(Feed.map(sorter.sorted(), sampler::see));
            return Parts.of(List.of(run, List.copyOf(sampler.samples)));
        }
    }

    /** Its one record is a sorted partition, and the bounds are broadcast. */
    public record Send(int partitions) implements Ending<Blob, Parts<Blob>> {
        @Override
        public Parts<Blob> finish(Iterator<Blob> run, StageScope scope) throws IOException {
            Bounds bounds = scope.broadcast(Bounds.class);
            return Run.toParts(
                    Run.of(run.next(), scope).read(),
                    partitions,
                    entry -> bounds.rangeOf(entry.sortKey(scope), scope.partition()),
                    scope);
        }
    }

    public record Receive<T>(Direction direction) implements BagStep<Blob, T> {
        @Override
        public Iterator<T> apply(Iterator<Blob> parts, StageScope scope) throws IOException {
            return Feed.map(
                    RunMerge.ofBlobs(parts, RunEntry.byKey(direction, scope), scope),
                    entry -> scope.decode(entry.value()));
        }
    }

    /** Each partition begins at another offset, or similar ones would all give the same few quantiles. */
    private static final class Sampler {
        private final List<Bounds.Sample> samples = new ArrayList<>();
        private final int partition;
        private final long stride;
        private final StageScope scope;
        private long position;

        private Sampler(int partition, long stride, StageScope scope) {
            this.partition = partition;
            this.stride = stride;
            this.scope = scope;
            this.position = Math.floorMod(StableHash.mix(partition), stride);
        }

        private RunEntry see(RunEntry entry) {
            if (position++ % stride == 0) {
                samples.add(new Bounds.Sample(entry.sortKey(scope), partition, stride));
            }
            return entry;
        }
    }
}
