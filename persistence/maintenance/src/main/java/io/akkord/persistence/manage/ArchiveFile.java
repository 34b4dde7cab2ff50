package io.akkord.persistence.manage;

import io.akkord.execution.checkpoint.StateFiles;
import io.akkord.persistence.chain.Chain;
import io.akkord.persistence.chain.ChainPosition;
import io.akkord.persistence.chain.JournalRecordSerializer;
import io.akkord.persistence.manage.GraphArchive.StoredResult;
import io.akkord.persistence.manage.GraphArchive.UnreadableArchiveException;
import io.akkord.persistence.store.JournalEntry;
import io.akkord.persistence.store.JournalVersionException;
import io.akkord.persistence.store.Series;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import java.util.zip.CheckedOutputStream;

/**
 * The file of a {@link GraphArchive}, written and read one record or result at a time. Big-endian: {@code AKEX} (4), format
 * 1 (4), persistence id; number (8) and hash (8) of the last record; how many records (4), each with wall time (8), length
 * (4) and bytes; how many results (4), each with task (4), length (4) and bytes; CRC32C of everything before (4).
 *
 * <p>A graph with sent code or stream state has format 2. The number of these files (4) follows the format, and the files follow the
 * results, each with its path, its length (8) and its bytes.
 */
record ArchiveFile(Path path) {

    private static final int MAGIC = 0x414B4558;
    private static final int FORMAT = 2;
    private static final int WITHOUT_FILES = 1;

    static void write(FileChannel file, GraphArchive archive) throws IOException {
        CRC32C crc = new CRC32C();
        DataOutputStream out = new DataOutputStream(
                new CheckedOutputStream(new BufferedOutputStream(Channels.newOutputStream(file)), crc));
        out.writeInt(MAGIC);
        out.writeInt(FORMAT);
        out.writeInt(archive.files().size());
        out.writeUTF(archive.persistenceId());
        out.writeLong(archive.end().number());
        out.writeLong(archive.end().hash());
        writeAll(out, archive.events(), event -> {
            out.writeLong(event.wallMillis());
            write(out, event.payload());
        });
        writeAll(out, archive.results(), result -> {
            out.writeInt(result.task());
            write(out, result.bytes());
        });
        writeEach(archive.files(), each -> {
            out.writeUTF(each.path());
            out.writeLong(each.size());
            each.content().writeTo(out);
        });
        out.writeInt((int) crc.getValue());
        out.flush();
    }

    /** Writes one of many. */
    private interface Writer<T> {
        void write(T each) throws IOException;
    }

    private static <T> void writeAll(DataOutputStream out, Series<T> series, Writer<T> writer) throws IOException {
        out.writeInt(series.size());
        writeEach(series, writer);
    }

    private static <T> void writeEach(Series<T> series, Writer<T> writer) {
        series.forEach(each -> {
            try {
                writer.write(each);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    static void write(DataOutputStream out, byte[] bytes) throws IOException {
        out.writeInt(bytes.length);
        out.write(bytes);
    }

    /**
     * The graph in the file, whose checksum and chain are right.
     *
     * @throws UnreadableArchiveException naming the first thing that is wrong
     */
    GraphArchive verified() {
        read(this::verifyChecksum);
        GraphArchive archive = read(in -> readEvents(in, event -> {}));
        Chain chain = new Chain(archive.persistenceId(), archive.end());
        archive.events().forEach(event -> chain.accept(event.record()));
        chain.endReplay(archive.end().number()).ifPresent(damage -> {
            throw new UnreadableArchiveException(path + " is damaged: " + damage.message(), null);
        });
        return archive;
    }

    /** A graph that is known to be in the file. */
    GraphArchive archive(String persistenceId, ChainPosition end, int events, int results, int files) {
        return new GraphArchive(
                persistenceId,
                end,
                new Series<>(events, consumer -> read(in -> readEvents(in, consumer))),
                new Series<>(results, consumer -> read(in -> readResults(in, consumer))),
                new Series<>(files, consumer -> read(in -> readFiles(in, consumer))));
    }

    /** Reads the file, or the beginning of it. */
    private interface Reader<T> {
        T read(DataInputStream in) throws IOException;
    }

    private <T> T read(Reader<T> reader) {
        try (DataInputStream in = new DataInputStream(new BufferedInputStream(Files.newInputStream(path)))) {
            return reader.read(in);
        } catch (IOException e) {
            throw new UnreadableArchiveException(path + " cannot be read: " + e + "; export the graph again", e);
        }
    }

    /** Before anything else, as lengths in a damaged file may be anything. */
    private boolean verifyChecksum(DataInputStream file) throws IOException {
        CRC32C crc = new CRC32C();
        DataInputStream in = new DataInputStream(new CheckedInputStream(file, crc));
        requireFormat(in);
        in.skipNBytes(Files.size(path) - 3 * Integer.BYTES);
        int computed = (int) crc.getValue();
        if (in.readInt() != computed) {
            throw new UnreadableArchiveException(
                    path + " is damaged: its content does not match its checksum; export the graph again", null);
        }
        return true;
    }

    private int requireFormat(DataInputStream in) throws IOException {
        if (in.readInt() != MAGIC) {
            throw new UnreadableArchiveException(path + " is not an exported graph", null);
        }
        int format = in.readInt();
        if (format != FORMAT && format != WITHOUT_FILES) {
            throw new JournalVersionException(
                    path + " is an exported graph of format " + format + ", but this program supports " + FORMAT
                            + "; use an Akkord release at least as new as the one that created it");
        }
        return format;
    }

    private GraphArchive readEvents(DataInputStream in, Consumer<JournalEntry> consumer) throws IOException {
        int files = requireFormat(in) == WITHOUT_FILES ? 0 : in.readInt();
        String id = in.readUTF();
        ChainPosition end = new ChainPosition(in.readLong(), in.readLong());
        int events = in.readInt();
        for (long number = end.number() - events + 1; number <= end.number(); number++) {
            long wallMillis = in.readLong();
            consumer.accept(
                    new JournalEntry(number, JournalRecordSerializer.IDENTIFIER, bytes(in), "import", wallMillis));
        }
        return archive(id, end, events, in.readInt(), files);
    }

    private GraphArchive readResults(DataInputStream in, Consumer<StoredResult> consumer) throws IOException {
        GraphArchive archive = readEvents(in, event -> {});
        for (int i = 0; i < archive.results().size(); i++) {
            consumer.accept(new StoredResult(in.readInt(), bytes(in)));
        }
        return archive;
    }

    private GraphArchive readFiles(DataInputStream in, Consumer<GraphArchive.SupportFile> consumer) throws IOException {
        GraphArchive archive = readResults(in, result -> {});
        byte[] buffer = new byte[StateFiles.PART_BYTES];
        for (int i = 0; i < archive.files().size(); i++) {
            String name = in.readUTF();
            long size = in.readLong();
            consumer.accept(new GraphArchive.SupportFile(name, size, out -> {
                for (long left = size; left > 0; left -= buffer.length) {
                    int length = (int) Math.min(left, buffer.length);
                    in.readFully(buffer, 0, length);
                    out.write(buffer, 0, length);
                }
            }));
        }
        return archive;
    }

    static byte[] bytes(DataInputStream in) throws IOException {
        byte[] bytes = new byte[in.readInt()];
        in.readFully(bytes);
        return bytes;
    }
}
