package io.akkord.bag.exchange;

import io.akkord.api.Blob;
import io.akkord.api.Operation1;
import io.akkord.api.Parts;
import io.akkord.api.Portable;
import io.akkord.bag.flow.Cursor;
import io.akkord.bag.flow.Ending;
import io.akkord.bag.flow.Narrow;
import io.akkord.bag.flow.Scope;
import io.akkord.bag.flow.Step;
import io.akkord.bag.run.Entry;
import io.akkord.bag.run.Group;
import io.akkord.bag.run.Merge;
import io.akkord.bag.run.Run;
import io.akkord.bag.run.Sorter;
import io.akkord.bag.value.CoGroup;
import io.akkord.bag.value.Pair;
import java.io.IOException;
import java.util.Collection;
import java.util.Iterator;
import org.jspecify.annotations.Nullable;

/** The exchange that brings all records of a key together, of one bag or two. */
public final class Grouping {
    private Grouping() {}

    /** @param meetsOther whether the keys are compared with those of another bag */
    public record Send<T>(Portable<Operation1<? super T, ?>> key, boolean meetsOther, int partitions)
            implements Ending<T, Parts<Blob>> {
        @Override
        public Parts<Blob> finish(Iterator<T> records, Scope scope) throws IOException {
            Operation1<? super T, ?> keyOf = key.get();
            return byHash(
                    Cursor.map(
                            records,
                            record -> Keys.entry(keyOf.apply(record), scope.encode(record), meetsOther, scope)),
                    partitions,
                    scope);
        }
    }

    public record Receive<K, T>() implements Step<Blob, Pair<K, Collection<T>>> {
        @Override
        public Iterator<Pair<K, Collection<T>>> apply(Iterator<Blob> parts, Scope scope) throws IOException {
            return Cursor.map(
                    new ReceiveBoth<K, T, T>(0).apply(parts, scope), both -> new Pair<>(both.key(), both.right()));
        }
    }

    /** @param leftParts so many of the parts are of the left bag */
    public record ReceiveBoth<K, A, B>(int leftParts) implements Step<Blob, CoGroup<K, A, B>> {
        @Override
        public Iterator<CoGroup<K, A, B>> apply(Iterator<Blob> parts, Scope scope) throws IOException {
            Cursor<Entry> left =
                    Merge.ofBlobs(new Narrow.Limit<Blob>(leftParts).apply(parts, scope), Entry.BY_HASH, scope);
            Cursor<Entry> right = Merge.ofBlobs(parts, Entry.BY_HASH, scope);
            return new Cursor<>() {
                @Override
                protected @Nullable CoGroup<K, A, B> advance() throws IOException {
                    if (!left.hasNext() && !right.hasNext()) {
                        return end();
                    }
                    Entry first = (isFirst(left, right) ? left : right).peek();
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
        public Parts<Blob> finish(Iterator<T> records, Scope scope) throws IOException {
            return byHash(
                    Cursor.map(records, record -> new Entry(scope.encode(record), Entry.NOTHING, Entry.NOTHING)),
                    partitions,
                    scope);
        }
    }

    public record ReceiveSpread<T>() implements Step<Blob, T> {
        @Override
        public Iterator<T> apply(Iterator<Blob> parts, Scope scope) {
            return Cursor.flatMap(
                    parts, part -> Cursor.map(Run.of(part, scope).read(), entry -> scope.<T>decode(entry.givenKey())));
        }
    }

    private static boolean isFirst(Cursor<Entry> one, Cursor<Entry> other) {
        return !other.hasNext() || (one.hasNext() && Entry.BY_HASH.compare(one.peek(), other.peek()) <= 0);
    }

    private static Parts<Blob> byHash(Iterator<Entry> entries, int partitions, Scope scope) throws IOException {
        Sorter sorter = new Sorter(Entry.BY_HASH, scope);
        while (entries.hasNext()) {
            sorter.add(entries.next());
        }
        return Run.toParts(sorter.sorted(), partitions, entry -> entry.partitionOf(partitions), scope);
    }
}
