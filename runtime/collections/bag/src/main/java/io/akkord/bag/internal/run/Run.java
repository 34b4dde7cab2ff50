package io.akkord.bag.internal.run;

import io.akkord.api.Blob;
import io.akkord.api.Parts;
import io.akkord.bag.internal.flow.Feed;
import io.akkord.bag.internal.flow.StageScope;
import java.io.IOException;
import java.util.Iterator;
import java.util.List;
import java.util.function.ToIntFunction;

/** Entries that can be read any number of times. */
public interface Run {
    Feed<RunEntry> read();

    /** The size of the buffer that reading it takes. */
    default int bufferBytes() {
        return RunWriter.BUFFER_BYTES;
    }

    static Run of(List<RunEntry> entries) {
        return () -> Feed.of(entries.iterator());
    }

    static Run of(Blob blob, StageScope scope) {
        return new Run() {
            @Override
            public Feed<RunEntry> read() {
                return new RunReader(blob, bufferBytes(), scope);
            }

            @Override
            public int bufferBytes() {
                return (int) Math.min(blob.size(), RunWriter.BUFFER_BYTES);
            }
        };
    }

    /** Takes entries off the heap until the task ends. */
    static Run spill(Iterator<RunEntry> entries, StageScope scope) throws IOException {
        return of(scope.spill(out -> new RunWriter().write(entries, out)), scope);
    }

    static Blob toBlob(Iterator<RunEntry> entries) throws IOException {
        return Blob.write(out -> new RunWriter().write(entries, out));
    }

    /** Cuts entries, which come in the order of their partitions, into a part for each. */
    static Parts<Blob> toParts(Feed<RunEntry> entries, int count, ToIntFunction<RunEntry> partitionOf, StageScope scope)
            throws IOException {
        RunWriter writer = new RunWriter();
        List<Blob> parts = Blob.writeAll(
                count,
                (part, out) -> writer.write(entries.takeWhile(entry -> partitionOf.applyAsInt(entry) == part), out));
        if (entries.hasNext()) {
            throw new IllegalArgumentException("the key " + entries.peek().sortKey(scope)
                    + " is out of order after sorting; make its compareTo a total order");
        }
        return Parts.of(parts);
    }
}
