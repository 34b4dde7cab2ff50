package io.akkord.bag.internal.file;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import io.akkord.bag.internal.flow.Feed;
import io.akkord.bag.internal.flow.StageScope;
import io.akkord.formats.json.JsonText;
import io.akkord.formats.text.StoredText;
import io.akkord.formats.text.TextEncoding;
import io.akkord.storage.Storage;
import java.io.CharConversionException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Iterator;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * JSON values one after the other, of which arrays stand for their elements. One record is in memory at a time.
 *
 * @param charset that of files without a byte order mark; empty for UTF-8
 */
public record JsonDocuments<T>(RecordType<T> type, Optional<String> charset) implements Format<T> {
    @Override
    public Iterator<T> read(Storage storage, FileSplit split, StageScope scope) throws IOException {
        StoredText file = split.text(storage, charset);
        TextEncoding encoding = file.encoding();
        InputStream text =
                scope.closing(encoding.toUtf8(file.open(0, split.file().size()), "it is not " + encoding.charset()));
        JsonParser parser = JsonText.reader(type.javaClass()).createParser(text);
        return new Feed<>() {
            @Override
            protected @Nullable T advance() throws IOException {
                try {
                    if (findRecord(parser)) {
                        return JsonText.read(type.javaClass(), parser);
                    }
                } catch (JsonProcessingException e) {
                    throw split.fault("line " + parser.currentLocation().getLineNr(), JsonText.describe(e));
                } catch (CharConversionException e) {
                    throw split.fault(
                            "line " + parser.currentLocation().getLineNr(), e.getMessage() + FileSplit.ENCODING_ADVICE);
                }
                parser.close();
                scope.release(text);
                return end();
            }
        };
    }

    private static boolean findRecord(JsonParser parser) throws IOException {
        JsonToken token = parser.nextToken();
        while (token == JsonToken.END_ARRAY
                || (token == JsonToken.START_ARRAY
                        && parser.getParsingContext().getParent().inRoot())) {
            token = parser.nextToken();
        }
        return token != null;
    }
}
