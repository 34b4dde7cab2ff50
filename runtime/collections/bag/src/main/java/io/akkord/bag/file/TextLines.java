package io.akkord.bag.file;

import io.akkord.bag.flow.StageScope;
import io.akkord.storage.Storage;
import io.akkord.storage.StoredFile;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.Iterator;

/** Each line is one record. */
public record TextLines(String charset) implements Format<String> {
    @Override
    public boolean canCut(Storage storage, StoredFile file) throws IOException {
        return FileSplit.text(storage, file, Charset.forName(charset)).isSeekable();
    }

    @Override
    public Iterator<String> read(Storage storage, FileSplit split, StageScope scope) throws IOException {
        return new LineReader(split.text(storage, Charset.forName(charset)), split, scope);
    }
}
