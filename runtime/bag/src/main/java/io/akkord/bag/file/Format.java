package io.akkord.bag.file;

import io.akkord.bag.flow.Cursor;
import io.akkord.bag.flow.Scope;
import io.akkord.bag.flow.Step;
import io.akkord.storage.Storage;
import io.akkord.storage.StoredFile;
import java.io.IOException;
import java.util.Iterator;

/** The first step of a bag of files. One file is open at a time. */
public interface Format<T> extends Step<Split, T> {
    /** Whether the records of a file can be found from its middle on. */
    default boolean canCut(Storage storage, StoredFile file) throws IOException {
        return false;
    }

    /** Opens a split, and {@linkplain Scope#release releases} it behind its last record. */
    Iterator<T> read(Storage storage, Split split, Scope scope) throws IOException;

    @Override
    default Iterator<T> apply(Iterator<Split> splits, Scope scope) {
        Storage storage = Storage.guarded();
        return Cursor.flatMap(splits, split -> read(storage, split, scope));
    }
}
