package io.akkord.bag.internal.exchange;

import io.akkord.api.Blob;
import io.akkord.api.Operation1;
import io.akkord.api.Operation2;
import io.akkord.api.Parts;
import io.akkord.api.Portable;
import io.akkord.bag.internal.flow.BagStep;
import io.akkord.bag.internal.flow.Ending;
import io.akkord.bag.internal.flow.Feed;
import io.akkord.bag.internal.flow.StageScope;
import io.akkord.bag.internal.run.Run;
import io.akkord.bag.internal.run.RunEntry;
import io.akkord.bag.internal.run.RunMerge;
import io.akkord.bag.value.Pair;
import java.io.IOException;
import java.util.Iterator;

/** The exchange that gives a value for each key. A producer sends each of its keys once. */
public final class Combining {
    private Combining() {}

    public record Send<T>(Portable<Operation1<? super T, ?>> key, Combiner<T, ?, ?> combiner, int partitions)
            implements Ending<T, Parts<Blob>> {
        @Override
        public Parts<Blob> finish(Iterator<T> records, StageScope scope) throws Exception {
            return send(records, scope, false);
        }

        private Parts<Blob> send(Iterator<T> records, StageScope scope, boolean sortsAll) throws Exception {
            Operation1<? super T, ?> keyOf = key.get();
            CombiningTable<T, ?, ?> table = new CombiningTable<>(combiner, scope, sortsAll);
            while (records.hasNext()) {
                T record = records.next();
                table.add(keyOf.apply(record), record);
                if (table.hasOverflowed()) {
                    Ending<T, Parts<Blob>> sorting = (again, fresh) -> send(again, fresh, true);
                    throw new Ending.Restart(sorting);
                }
            }
            return Run.toParts(table.sorted(), partitions, entry -> entry.partitionOf(partitions), scope);
        }
    }

    public record Receive<K, A>(Combiner<?, ?, A> combiner) implements BagStep<Blob, Pair<K, A>> {
        @Override
        public Iterator<Pair<K, A>> apply(Iterator<Blob> parts, StageScope scope) throws IOException {
            Feed<RunEntry> sorted = RunMerge.ofBlobs(parts, RunEntry.BY_HASH, scope);
            Operation2<A, A, A> merge = combiner.merger();
            return Feed.map(
                    sorted,
                    first -> new Pair<>(
                            scope.decode(first.givenKey()),
                            fold(first, scope.<A>decode(first.value()), merge, sorted, scope)));
        }
    }

    /** Takes the further entries of a key from the rest. */
    static <A, V> A fold(RunEntry key, A soFar, Operation2<A, V, A> add, Feed<RunEntry> rest, StageScope scope)
            throws Exception {
        A result = soFar;
        while (key.goesOnIn(rest)) {
            result = add.apply(result, scope.decode(rest.next().value()));
        }
        return result;
    }
}
