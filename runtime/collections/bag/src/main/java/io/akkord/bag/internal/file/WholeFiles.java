package io.akkord.bag.internal.file;

import io.akkord.bag.internal.flow.StageScope;
import io.akkord.bag.value.FileBytes;
import io.akkord.storage.Storage;
import io.akkord.storage.StoredFile;
import java.io.IOException;
import java.util.Iterator;
import java.util.List;

/** Each file is one record. */
public record WholeFiles() implements Format<FileBytes> {
    @Override
    public Iterator<FileBytes> read(Storage storage, FileSplit split, StageScope scope) throws IOException {
        StoredFile file = split.file();
        if (file.size() > scope.largestRecord()) {
            throw split.fault("", FileSplit.tooLarge("the file", scope.largestRecord()));
        }
        return List.of(new FileBytes(file.url(), storage.read(file, 0, (int) file.size())))
                .iterator();
    }
}
