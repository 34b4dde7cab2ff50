package io.akkord.stream.internal.files;

import io.akkord.storage.Storage;
import io.akkord.storage.internal.TableFormats;
import io.akkord.stream.connect.BatchId;
import io.akkord.stream.value.StreamException;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;

/** Names and creates the files of sinks. */
public final class OutputFiles {

    private OutputFiles() {}

    /** The file of a batch in a sink that does not roll. */
    public static String ofBatch(String folder, BatchId batch, FileFormat format) {
        return Storage.resolve(folder, batch.token() + format.ending());
    }

    /** Creates a file unless it exists, and returns whether it did. */
    public static boolean create(String url, Storage.Content content) throws IOException {
        TableFormats.whyNotWrite(Storage.guarded(), url).ifPresent(why -> {
            throw new StreamException(why);
        });
        return Storage.guarded().createIfAbsent(url, file -> {
            try (OutputStream out = new BufferedOutputStream(file)) {
                content.writeTo(out);
            }
        });
    }

    /** The last batch of a series in a folder, whether its sink has rolled files or not. */
    public static OptionalLong lastBatch(String folder, String series) throws IOException {
        Pattern own = Pattern.compile(Pattern.quote(series) + "-(\\d{12})\\.\\w+");
        LongStream plain = Storage.guarded().names(folder).stream()
                .map(own::matcher)
                .filter(Matcher::matches)
                .mapToLong(name -> Long.parseLong(name.group(1)));
        return LongStream.concat(plain, new PendingLog(folder, series).lastBatch().stream())
                .max();
    }

    /** Throws if a rolling sink took this batch before the program was changed, because its records would be there twice. */
    public static void requireNotRolled(String folder, BatchId batch) throws IOException {
        if (new PendingLog(folder, batch.series()).lastBatch().orElse(-1) >= batch.number()) {
            throw new StreamException("the former sink, which rolls files, has already accepted batch " + batch.token()
                    + "; first run the stream with that sink and with StreamOptions.availableNow()");
        }
    }
}
