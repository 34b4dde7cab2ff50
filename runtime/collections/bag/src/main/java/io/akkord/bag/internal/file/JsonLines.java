package io.akkord.bag.internal.file;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import io.akkord.bag.internal.flow.Feed;
import io.akkord.bag.internal.flow.StageScope;
import io.akkord.formats.json.JsonText;
import io.akkord.storage.Storage;
import io.akkord.storage.StoredFile;
import java.io.IOException;
import java.util.Iterator;
import java.util.Optional;

/**
 * Each line that is not blank is one JSON value.
 *
 * @param charset that of files without a byte order mark; empty for UTF-8
 */
public record JsonLines<T>(RecordType<T> type, Optional<String> charset) implements Format<T> {
    private static final String ADVICE = "; if the file does not have one record in each line, read it with json()";

    @Override
    public boolean canCut(Storage storage, StoredFile file) throws IOException {
        return FileSplit.text(storage, file, charset).isSeekable();
    }

    @Override
    public Iterator<T> read(Storage storage, FileSplit split, StageScope scope) throws IOException {
        LineReader lines = new LineReader(split.text(storage, charset), split, scope);
        return Feed.map(Feed.filter(lines, line -> !line.isBlank()), line -> parse(line, lines));
    }

    private T parse(String line, LineReader lines) throws IOException {
        try (JsonParser parser = JsonText.reader(type.javaClass()).createParser(line)) {
            T record = JsonText.read(type.javaClass(), parser);
            if (parser.nextToken() != null) {
                throw lines.fault("a second value follows the first" + ADVICE);
            }
            return record;
        } catch (JsonProcessingException e) {
            throw lines.fault(JsonText.describe(e) + (line.strip().endsWith("}") ? "" : ADVICE));
        }
    }
}
