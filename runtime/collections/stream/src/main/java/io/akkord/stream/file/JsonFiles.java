package io.akkord.stream.file;

import io.akkord.formats.json.JsonText;
import io.akkord.storage.Storage;
import io.akkord.storage.TableFormats;
import io.akkord.stream.connect.BatchId;
import io.akkord.stream.connect.Sink;
import io.akkord.stream.value.StreamException;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;

/** A sink that writes each batch as a file of JSON Lines, which is there whole or not at all. */
public record JsonFiles(String folder) implements Sink<Object> {

    /** @param folder a path or URL that the workers may write */
    public static JsonFiles in(String folder) {
        return new JsonFiles(Storage.absolute(folder));
    }

    @Override
    public void write(BatchId batch, List<?> records) throws IOException {
        String url = Storage.resolve(folder, batch.token() + ".jsonl");
        TableFormats.whyNotWrite(Storage.guarded(), url).ifPresent(why -> {
            throw new StreamException(why);
        });
        Storage.guarded().createIfAbsent(url, file -> {
            try (OutputStream out = new BufferedOutputStream(file)) {
                for (Object record : records) {
                    out.write(JsonText.of(record));
                    out.write('\n');
                }
            }
        });
    }
}
