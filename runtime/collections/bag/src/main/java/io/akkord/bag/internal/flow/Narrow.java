package io.akkord.bag.internal.flow;

import io.akkord.api.Operation1;
import io.akkord.api.Operation2;
import io.akkord.api.Portable;
import io.akkord.api.StableHash;
import java.io.Closeable;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** The steps that hold one record at a time. */
public final class Narrow {
    private Narrow() {}

    /** The key of a record that is its own. */
    public static <T> T itself(T record) {
        return record;
    }

    /** The elements of results, which other tasks may share. */
    public record Elements<T>() implements BagStep<List<T>, T> {
        @Override
        public Iterator<T> apply(Iterator<List<T>> lists, StageScope scope) {
            return Feed.map(Feed.<List<T>, T>flatMap(lists, List::iterator), scope::copy);
        }
    }

    public record Map<A, B>(Portable<Operation1<? super A, ? extends B>> function) implements BagStep<A, B> {
        @Override
        public Iterator<B> apply(Iterator<A> records, StageScope scope) {
            return Feed.map(records, function.get()::apply);
        }
    }

    public record Filter<T>(Portable<Operation1<? super T, Boolean>> test) implements BagStep<T, T> {
        @Override
        public Iterator<T> apply(Iterator<T> records, StageScope scope) {
            return Feed.filter(records, test.get()::apply);
        }
    }

    public record FlatMap<A, B>(Portable<Operation1<? super A, ? extends Iterable<? extends B>>> function)
            implements BagStep<A, B> {
        @Override
        public Iterator<B> apply(Iterator<A> records, StageScope scope) {
            Operation1<? super A, ? extends Iterable<? extends B>> expand = function.get();
            return Feed.flatMap(
                    records,
                    record -> Objects.requireNonNull(
                                    expand.apply(record),
                                    "the function of a flatMap returned null; return List.of() for no records")
                            .iterator());
        }
    }

    public record MapPartition<A, B>(Portable<Operation1<Stream<A>, Stream<B>>> function) implements BagStep<A, B> {
        @Override
        public Iterator<B> apply(Iterator<A> records, StageScope scope) throws Exception {
            Stream<B> made = function.get().apply(stream(records).map(scope::copy));
            Objects.requireNonNull(
                    made, "the function of mapPartitions returned null; return Stream.empty() for no records");
            scope.<Closeable>closing(made::close);
            return made.iterator();
        }
    }

    /** @param firstPartition number in the whole bag of the first partition with this step */
    public record Sample<T>(double fraction, long seed, int firstPartition) implements BagStep<T, T> {
        @Override
        public Iterator<T> apply(Iterator<T> records, StageScope scope) {
            // Its algorithm is specified, so every JVM draws the same.
            Random draws = new Random(StableHash.draw(seed, (long) firstPartition + scope.partition()));
            return Feed.filter(records, record -> draws.nextDouble() < fraction);
        }
    }

    public record Limit<T>(int count) implements BagStep<T, T> {
        @Override
        public Iterator<T> apply(Iterator<T> records, StageScope scope) {
            return stream(records).limit(count).iterator();
        }
    }

    /** Gives one record, or none of none. */
    public record Reduce<T>(Portable<Operation2<T, T, T>> function) implements BagStep<T, T> {
        @Override
        public Iterator<T> apply(Iterator<T> records, StageScope scope) throws Exception {
            if (!records.hasNext()) {
                return records;
            }
            Operation2<T, T, T> reduce = function.get();
            T reduced = scope.copy(records.next());
            while (records.hasNext()) {
                reduced = reduce.apply(reduced, scope.copy(records.next()));
            }
            return Collections.singleton(reduced).iterator();
        }
    }

    private static <T> Stream<T> stream(Iterator<T> records) {
        return StreamSupport.stream(Spliterators.spliteratorUnknownSize(records, Spliterator.ORDERED), false);
    }
}
