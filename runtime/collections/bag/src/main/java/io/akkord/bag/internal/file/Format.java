package io.akkord.bag.internal.file;

import io.akkord.bag.internal.flow.BagStep;
import io.akkord.bag.internal.flow.Feed;
import io.akkord.bag.internal.flow.StageScope;
import io.akkord.storage.Storage;
import io.akkord.storage.StoredFile;
import java.io.IOException;
import java.util.Iterator;

/** The first step of a bag of files. One file is open at a time. */
public interface Format<T> extends BagStep<FileSplit, T> {
    /** Whether the records of a file can be found from its middle on. */
    default boolean canCut(Storage storage, StoredFile file) throws IOException {
        return false;
    }

    /** Opens a split, and {@linkplain StageScope#release releases} it behind its last record. */
    Iterator<T> read(Storage storage, FileSplit split, StageScope scope) throws IOException;

    @Override
    default Iterator<T> apply(Iterator<FileSplit> splits, StageScope scope) {
        Storage storage = Storage.guarded();
        return Feed.flatMap(splits, split -> read(storage, split, scope));
    }
}
