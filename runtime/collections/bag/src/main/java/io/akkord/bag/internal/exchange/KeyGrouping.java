package io.akkord.bag.internal.exchange;

import io.akkord.api.Blob;
import io.akkord.api.Operation1;
import io.akkord.api.Parts;
import io.akkord.api.Portable;
import io.akkord.bag.internal.flow.BagStep;
import io.akkord.bag.internal.flow.Ending;
import io.akkord.bag.internal.flow.Feed;
import io.akkord.bag.internal.flow.Narrow;
import io.akkord.bag.internal.flow.StageScope;
import io.akkord.bag.internal.run.Group;
import io.akkord.bag.internal.run.Run;
import io.akkord.bag.internal.run.RunEntry;
import io.akkord.bag.internal.run.RunMerge;
import io.akkord.bag.internal.run.Sorter;
import io.akkord.bag.value.CoGroup;
import io.akkord.bag.value.Pair;
import java.io.IOException;
import java.util.Collection;
import java.util.Iterator;
import org.jspecify.annotations.Nullable;

/** The exchange that brings all records of a key together, of one bag or two. */
public final class KeyGrouping {
    private KeyGrouping() {}

    /** @param meetsOther whether the keys are compared with those of another bag */
    public record Send<T>(Portable<Operation1<? super T, ?>> key, boolean meetsOther, int partitions)
            implements Ending<T, Parts<Blob>> {
        @Override
        public Parts<Blob> finish(Iterator<T> records, StageScope scope) throws IOException {
            Operation1<? super T, ?> keyOf = key.get();
            return byHash(
                    Feed.map(
                            records,
                            record -> Keys.entry(keyOf.apply(record), scope.encode(record), meetsOther, scope)),
                    partitions,
                    scope);
        }
    }

    public record Receive<K, T>() implements BagStep<Blob, Pair<K, Collection<T>>> {
        @Override
        public Iterator<Pair<K, Collection<T>>> apply(Iterator<Blob> parts, StageScope scope) throws IOException {
            return Feed.map(
                    new ReceiveBoth<K, T, T>(0).apply(parts, scope), both -> new Pair<>(both.key(), both.right()));
        }
    }

    /** @param leftParts so many of the parts are of the left bag */
    public record ReceiveBoth<K, A, B>(int leftParts) implements BagStep<Blob, CoGroup<K, A, B>> {
        @Override
        public Iterator<CoGroup<K, A, B>> apply(Iterator<Blob> parts, StageScope scope) throws IOException {
            Feed<RunEntry> left =
                    RunMerge.ofBlobs(new Narrow.Limit<Blob>(leftParts).apply(parts, scope), RunEntry.BY_HASH, scope);
            Feed<RunEntry> right = RunMerge.ofBlobs(parts, RunEntry.BY_HASH, scope);
            return new Feed<>() {
                @Override
                protected @Nullable CoGroup<K, A, B> advance() throws IOException {
                    if (!left.hasNext() && !right.hasNext()) {
                        return end();
                    }
                    RunEntry first = (RunEntry.isFirst(left, right) ? left : right).peek();
                    return new CoGroup<>(
                            scope.decode(first.givenKey()),
                            new Group<>(left.takeWhile(first::hasKeyOf), scope),
                            new Group<>(right.takeWhile(first::hasKeyOf), scope));
                }
            };
        }
    }

    /** By the bytes of a record and not by its position, which may be another when a lost partition is made again. */
    public record Spread<T>(int partitions) implements Ending<T, Parts<Blob>> {
        @Override
        public Parts<Blob> finish(Iterator<T> records, StageScope scope) throws IOException {
            return byHash(
                    Feed.map(records, record -> new RunEntry(scope.encode(record), RunEntry.NOTHING, RunEntry.NOTHING)),
                    partitions,
                    scope);
        }
    }

    public record ReceiveSpread<T>() implements BagStep<Blob, T> {
        @Override
        public Iterator<T> apply(Iterator<Blob> parts, StageScope scope) {
            return Feed.flatMap(
                    parts, part -> Feed.map(Run.of(part, scope).read(), entry -> scope.<T>decode(entry.givenKey())));
        }
    }

    private static Parts<Blob> byHash(Iterator<RunEntry> entries, int partitions, StageScope scope) throws IOException {
        Sorter sorter = new Sorter(RunEntry.BY_HASH, scope);
        while (entries.hasNext()) {
            sorter.add(entries.next());
        }
        return Run.toParts(sorter.sorted(), partitions, entry -> entry.partitionOf(partitions), scope);
    }
}
