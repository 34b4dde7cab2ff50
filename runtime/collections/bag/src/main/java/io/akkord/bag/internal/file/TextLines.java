package io.akkord.bag.internal.file;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.akkord.bag.internal.flow.StageScope;
import io.akkord.storage.Storage;
import io.akkord.storage.StoredFile;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.Iterator;
import java.util.Optional;

/**
 * Each line is one record.
 *
 * @param explicitUtf8 present if the user has asked for UTF-8, which otherwise stands for detection
 */
public record TextLines(String charset, Optional<Boolean> explicitUtf8) implements Format<String> {
    public static final TextLines DETECTED = new TextLines(UTF_8.name(), Optional.empty());

    public static TextLines in(Charset charset) {
        return new TextLines(charset.name(), charset.equals(UTF_8) ? Optional.of(true) : Optional.empty());
    }

    private Optional<Charset> given() {
        return equals(DETECTED) ? Optional.empty() : Optional.of(Charset.forName(charset));
    }

    @Override
    public boolean canCut(Storage storage, StoredFile file) throws IOException {
        return FileSplit.text(storage, file, given()).isSeekable();
    }

    @Override
    public Iterator<String> read(Storage storage, FileSplit split, StageScope scope) throws IOException {
        return new LineReader(split.text(storage, given()), split, scope);
    }
}
