package io.akkord.bag.exchange;

import io.akkord.api.Blob;
import io.akkord.api.Operation1;
import io.akkord.api.Operation2;
import io.akkord.api.Parts;
import io.akkord.api.Portable;
import io.akkord.bag.flow.Cursor;
import io.akkord.bag.flow.Ending;
import io.akkord.bag.flow.Scope;
import io.akkord.bag.flow.Step;
import io.akkord.bag.run.Entry;
import io.akkord.bag.run.Merge;
import io.akkord.bag.run.Run;
import io.akkord.bag.value.Pair;
import java.io.IOException;
import java.util.Iterator;

/** The exchange that gives a value for each key. A producer sends each of its keys once. */
public final class Combining {
    private Combining() {}

    public record Send<T, A>(Portable<Operation1<? super T, ?>> key, Aggregate<T, A> aggregate, int partitions)
            implements Ending<T, Parts<Blob>> {
        @Override
        public Parts<Blob> finish(Iterator<T> records, Scope scope) throws Exception {
            Operation1<? super T, ?> keyOf = key.get();
            CombiningTable<T, A> table = new CombiningTable<>(aggregate, scope);
            while (records.hasNext()) {
                T record = records.next();
                table.add(keyOf.apply(record), record);
            }
            Cursor<Entry> sorted = table.sorted();
            Operation2<A, A, A> merge = aggregate.merger();
            Cursor<Entry> combined = Cursor.map(
                    sorted,
                    first -> goesOn(first, sorted)
                            ? first.withValue(scope.encode(merged(first, sorted, merge, scope)))
                            : first);
            return Run.toParts(combined, partitions, entry -> entry.partitionOf(partitions), scope);
        }
    }

    public record Receive<K, A>(Aggregate<?, A> aggregate) implements Step<Blob, Pair<K, A>> {
        @Override
        public Iterator<Pair<K, A>> apply(Iterator<Blob> parts, Scope scope) throws IOException {
            Cursor<Entry> sorted = Merge.ofBlobs(parts, Entry.BY_HASH, scope);
            Operation2<A, A, A> merge = aggregate.merger();
            return Cursor.map(
                    sorted, first -> new Pair<>(scope.decode(first.givenKey()), merged(first, sorted, merge, scope)));
        }
    }

    private static boolean goesOn(Entry first, Cursor<Entry> rest) {
        return rest.hasNext() && rest.peek().hasKeyOf(first);
    }

    /** Takes the other entries of a key from the rest. */
    private static <A> A merged(Entry first, Cursor<Entry> rest, Operation2<A, A, A> merge, Scope scope)
            throws Exception {
        A value = scope.decode(first.value());
        while (goesOn(first, rest)) {
            value = merge.apply(value, scope.decode(rest.next().value()));
        }
        return value;
    }
}
