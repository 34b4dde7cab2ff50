package io.akkord.table.internal.source.text;

import io.akkord.formats.text.StoredText;
import io.akkord.formats.text.TextEncoding;
import io.akkord.formats.text.UnreadableText;
import io.akkord.storage.Storage;
import io.akkord.storage.StoredFile;
import io.akkord.table.internal.source.file.FileSet;
import io.akkord.table.schema.TableException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.util.Optional;

/** A file as UTF-8 without a byte order mark, however it is compressed and encoded. A small one is fetched only once. */
public final class TextFile {
    private static final String ADVICE =
            "; specify the encoding, such as encoding = 'windows-1252', 'windows-1251', 'Shift_JIS' or 'UTF-16LE'";

    private final Storage storage;
    private final StoredFile stored;
    private final StoredText text;

    /** @param encoding empty for UTF-8 */
    public TextFile(StoredFile stored, Optional<String> encoding) throws IOException {
        this(Storage.guarded(), stored, encoding, 0);
    }

    TextFile(Storage storage, StoredFile stored, Optional<String> encoding, int prefetched) throws IOException {
        this.storage = storage;
        this.stored = stored;
        try {
            this.text = new StoredText(storage, stored, encoding.map(TextEncoding::charsetNamed), prefetched);
        } catch (UnreadableText e) {
            throw new TableException(e.describe(FileSet.shown(stored), ADVICE));
        }
    }

    public StoredFile stored() {
        return stored;
    }

    public Charset charset() {
        return text.encoding().charset();
    }

    /** The first few thousand characters. */
    public String head() {
        return text.head();
    }

    public InputStream open() throws IOException {
        return open(0, stored.size());
    }

    /** The text of a range of the stored bytes, which is all of them unless the file {@link #isSeekable}. */
    public InputStream open(long from, long to) throws IOException {
        String refusal = FileSet.shown(stored) + " has bytes that are not " + charset()
                + "; specify its character set with the option encoding";
        return text.encoding().toUtf8(text.open(from, to), refusal);
    }

    /** The stored bytes from an offset on, to look for the start of a row. */
    public ByteScan scan(long from) {
        return new ByteScan(storage, stored, from);
    }

    /** For messages. */
    public String place(long row) {
        return FileSet.shown(stored) + ", row " + row;
    }

    /** Whether a stored byte that looks like ASCII is ASCII. */
    boolean isSeekable() {
        return text.isSeekable();
    }
}
