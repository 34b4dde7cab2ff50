package io.akkord.bag.run;

import io.akkord.api.Blob;
import io.akkord.api.Parts;
import io.akkord.bag.flow.Cursor;
import io.akkord.bag.flow.Scope;
import io.akkord.bag.flow.ScratchFile;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.ToIntFunction;

/** Entries that can be read any number of times. */
public interface Run {
    Cursor<Entry> read();

    static Run of(List<Entry> entries) {
        return () -> Cursor.of(entries.iterator());
    }

    static Run of(Blob blob, Scope scope) {
        return () -> new RunReader(() -> scope.closing(blob.open()), scope);
    }

    /** Writes entries to the task's scratch file. Giving them must spill nothing itself. */
    static Run spill(Iterator<Entry> entries, Scope scope) throws IOException {
        ScratchFile file = scope.scratch();
        long from = file.size();
        RunWriter.write(entries, file.append());
        long to = file.size();
        return () -> new RunReader(() -> file.read(from, to), scope);
    }

    static Blob toBlob(Iterator<Entry> entries, Scope scope) throws IOException {
        Path file = scope.newFile();
        try {
            try (OutputStream out = Files.newOutputStream(file, StandardOpenOption.WRITE)) {
                RunWriter.write(entries, out);
            }
            return Blob.take(file);
        } finally {
            Files.deleteIfExists(file);
        }
    }

    /** Cuts entries, which come in the order of their partitions, into a part for each. */
    static Parts<Blob> toParts(Cursor<Entry> entries, int count, ToIntFunction<Entry> partitionOf, Scope scope)
            throws IOException {
        List<Blob> parts = new ArrayList<>();
        while (parts.size() < count) {
            parts.add(toBlob(entries.takeWhile(entry -> partitionOf.applyAsInt(entry) == parts.size()), scope));
        }
        if (entries.hasNext()) {
            throw new IllegalArgumentException("the key " + entries.peek().sortKey(scope)
                    + " is out of order after sorting; make its compareTo a total order");
        }
        return Parts.of(parts);
    }
}
