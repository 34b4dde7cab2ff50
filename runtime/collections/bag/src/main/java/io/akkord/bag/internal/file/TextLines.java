package io.akkord.bag.internal.file;

import io.akkord.bag.internal.flow.StageScope;
import io.akkord.storage.Storage;
import io.akkord.storage.StoredFile;
import java.io.IOException;
import java.util.Iterator;
import java.util.Optional;

/**
 * Each line is one record.
 *
 * @param charset that of files without a byte order mark; empty for UTF-8
 */
public record TextLines(Optional<String> charset) implements Format<String> {

    @Override
    public boolean canCut(Storage storage, StoredFile file) throws IOException {
        return FileSplit.text(storage, file, charset).isSeekable();
    }

    @Override
    public Iterator<String> read(Storage storage, FileSplit split, StageScope scope) throws IOException {
        return new LineReader(split.text(storage, charset), split, scope);
    }
}
