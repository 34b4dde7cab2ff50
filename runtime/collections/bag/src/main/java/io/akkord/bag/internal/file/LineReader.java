package io.akkord.bag.internal.file;

import io.akkord.bag.internal.flow.Feed;
import io.akkord.bag.internal.flow.StageScope;
import io.akkord.formats.text.LineEnds;
import io.akkord.formats.text.LineScanner;
import io.akkord.formats.text.StoredText;
import io.akkord.formats.text.TextEncoding;
import java.io.CharConversionException;
import java.io.IOException;
import java.io.InputStream;
import org.jspecify.annotations.Nullable;

/**
 * The lines that begin in a split. In the middle of a file it starts one byte early and drops all up to the first line end, which the
 * split before has read. The lines before the split are counted only for an error.
 */
final class LineReader extends Feed<String> {
    private final StoredText text;
    private final FileSplit split;
    private final StageScope scope;
    private final InputStream in;
    private final TextEncoding scanned;
    private final LineScanner scanner;
    private final long start;
    private long lines;

    LineReader(StoredText text, FileSplit split, StageScope scope) throws IOException {
        this.text = text;
        this.split = split;
        this.scope = scope;
        TextEncoding encoding = text.encoding();
        InputStream stored =
                text.open(Math.max(0, split.from() - 1), split.file().size());
        this.start = Math.max(encoding.markBytes(), split.from() - 1);
        this.in = scope.closing(encoding.extendsAscii() ? stored : encoding.toUtf8(stored, ""));
        this.scanned = encoding.extendsAscii() ? encoding : TextEncoding.PLAIN_UTF_8;
        this.scanner = new LineScanner(in, LineEnds.ASCII, scope.largestRecord());
        if (split.from() > 0) {
            scan();
        }
    }

    @Override
    protected @Nullable String advance() throws IOException {
        try {
            return nextLine() ? scanner.text(scanned) : end();
        } catch (CharConversionException e) {
            // The user knows the encoding of the file, and not the one into which it was transcoded.
            String problem = String.valueOf(e.getMessage())
                    .replace(scanned.charset().name(), text.encoding().charset().name());
            throw fault(problem + FileSplit.ENCODING_ADVICE);
        }
    }

    private boolean nextLine() throws IOException {
        // The first line begins with its byte order mark.
        boolean isFirst = ++lines == 1 && split.from() == 0;
        if ((isFirst || start + scanner.offset() < split.to()) && scan()) {
            return true;
        }
        scope.release(in);
        return false;
    }

    private boolean scan() throws IOException {
        try {
            return scanner.next();
        } catch (LineScanner.LineTooLong e) {
            throw fault(FileSplit.tooLarge("the line", scope.largestRecord()));
        }
    }

    /** An error in the line that was read last. */
    IOException fault(String what) throws IOException {
        return split.fault("line " + (linesBefore() + lines), what);
    }

    private long linesBefore() throws IOException {
        long count = 0;
        if (split.from() > 0) {
            LineReader before = new LineReader(text, new FileSplit(split.file(), 0, split.from()), scope);
            while (before.nextLine()) {
                count++;
            }
        }
        return count;
    }
}
