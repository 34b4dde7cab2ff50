package io.akkord.stream.file;

import io.akkord.api.Experimental;
import io.akkord.api.internal.Redaction;
import io.akkord.formats.text.TextEncoding;
import io.akkord.storage.Storage;
import io.akkord.storage.internal.store.Location;
import io.akkord.stream.connect.Range;
import io.akkord.stream.connect.Source;
import io.akkord.stream.internal.source.UntimedSurvey;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reads the lines of the files in a directory and its subdirectories as a stream source, starting with the oldest
 * files. Local files may grow, and may be rotated and compressed. Blank lines are skipped. An image or a PDF document
 * fails the stream, so read such files with {@link #wholeFiles}.
 *
 * <pre>{@code
 * RecordStream<String> lines = Streams.in(akkord).text(Folder.of("logs").matching("app.log*"));
 * }</pre>
 *
 * @param path a directory that all workers share, or the URL of a directory in a bucket
 * @param glob the pattern that selects files, as described for {@link #matching}
 * @param batchBytes the approximate maximum number of bytes per batch, across all files
 * @param encoding the name of the charset of files without a byte order mark, as described for {@link #withEncoding}
 * @param skipsUnderscores whether a bucket's files with a leading underscore are left out even if they look like data
 */
public record Folder(String path, String glob, long batchBytes, Optional<String> encoding, boolean skipsUnderscores)
        implements Source {

    private static final long BATCH_BYTES = 8 << 20;
    private static final long WHOLE_BATCH_BYTES = 32 << 20;
    private static final long SETTLE_MILLIS = 5_000;

    /** Creates a source, rejecting web URLs and batch sizes below one byte. */
    public Folder {
        if (Storage.isUrl(path) && Location.of(path).isWeb()) {
            throw new IllegalArgumentException("the folder is " + Redaction.address(path)
                    + "; a web server cannot be listed, so give a path or the URL of a bucket");
        }
        if (batchBytes < 1) {
            throw new IllegalArgumentException("the batch size must be at least 1 byte, but is " + batchBytes);
        }
    }

    /**
     * Returns a source for all non-hidden files in a directory, with batches of about 8 MiB. The workers must allow the
     * path in {@code akkord.files.allow}.
     *
     * <p>The stream stores its offsets under the directory's absolute path, so a different path counts as a different
     * source. Each file is read by one task.
     *
     * @param path a directory that all workers share, or a bucket URL; a relative path is resolved in this program
     * @throws IllegalArgumentException if the path is the URL of a web server, which cannot be listed
     */
    public static Folder of(String path) {
        return new Folder(Storage.absolute(path), "*", BATCH_BYTES, Optional.empty(), false);
    }

    /**
     * Returns a copy that reads only files that match a glob. The glob must also match the names of rotated files. A
     * glob without a slash is matched against file names at any depth. A glob with a slash is matched against the
     * relative path, so a leading slash excludes subdirectories.
     *
     * @param names a glob such as {@code app.log*}, which replaces the previous glob; the default is {@code *}
     */
    public Folder matching(String names) {
        return new Folder(path, names, batchBytes, encoding, skipsUnderscores);
    }

    /**
     * Returns a copy that reads up to approximately the given number of bytes per batch. The default is 8 MiB.
     *
     * @param bytes the limit across all files; larger batches need fewer commits but more memory
     * @throws IllegalArgumentException if the size is not positive
     */
    public Folder withBatchBytes(long bytes) {
        return new Folder(path, glob, bytes, encoding, skipsUnderscores);
    }

    /**
     * Returns a copy that decodes the files without a byte order mark in a charset. A line that is not valid in it is a
     * poison record. Without this option, such files must be UTF-8, and one that is in another encoding fails the stream.
     * A deployment can set or change the encoding, and keeps the offsets and the state.
     *
     * <p>The encoding applies to {@code Streams.text} and {@code Streams.json}. Your own decoder receives the stored bytes,
     * except that lines in UTF-16 or UTF-32 are converted to UTF-8.
     *
     * @param charset one whose line ends are those of ASCII, or UTF-16 or UTF-32 with a byte order, such as {@code UTF_16LE}
     * @throws IllegalArgumentException if it is another charset
     */
    public Folder withEncoding(Charset charset) {
        LogFile.requireLineEnds(charset);
        return new Folder(path, glob, batchBytes, Optional.of(charset.name()), skipsUnderscores);
    }

    Optional<Charset> charset() {
        return encoding.map(TextEncoding::charsetNamed);
    }

    /**
     * Returns a source that delivers each selected file as one record, instead of its lines. A batch size of 8 MiB,
     * which is the default for lines, becomes 32 MiB, so that a batch has several photos. Any other size is kept.
     *
     * @see io.akkord.stream.Streams#files(WholeFiles)
     */
    @Experimental
    public WholeFiles wholeFiles() {
        return new WholeFiles(batchBytes == BATCH_BYTES ? withBatchBytes(WHOLE_BATCH_BYTES) : this, SETTLE_MILLIS);
    }

    @Override
    public String name() {
        return "folder " + path;
    }

    @Override
    public String describe(Range range) {
        return Storage.resolve(path, Memo.of(range).name());
    }

    @Override
    public List<Range> survey(Map<String, Range> last, boolean isFinal) throws IOException {
        return survey(new UntimedSurvey(last, isFinal));
    }

    @Override
    public List<Range> survey(Survey survey) throws IOException {
        return new FolderSurvey(this, survey).ranges();
    }

    @Override
    public void read(Range range, Receiver each) throws Exception {
        if (range.from() < range.to()) {
            FileLines.read(this, range, each);
        }
    }

    /** Returns the settings by which a stream tells apart its sources of one directory. The encoding is not among them. */
    @Override
    public String toString() {
        return "Folder[path=" + path + ", glob=" + glob + ", batchBytes=" + batchBytes + "]";
    }
}
