package io.akkord.table.internal.excel;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.akkord.formats.text.BinaryFormat;
import io.akkord.storage.Storage;
import io.akkord.storage.StoredFile;
import io.akkord.storage.internal.store.BlockStream;
import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.internal.source.file.ColumnNames;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import javax.xml.stream.XMLStreamException;

/** The zip archive of a workbook. No part yields more bytes than the archive declares for it, and the declared total is limited. */
final class Archive implements Closeable {

    private static final long ALWAYS_ALLOWED_BYTES = 100L << 20;
    private static final long MAX_BYTES = 8L << 30;
    private static final int MAX_RATIO = 100;

    private final ZipFile zip;
    private final Map<String, ZipEntry> parts = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

    /** @param maxBytes the most that all parts may unpack to, if the user has set that */
    Archive(Workspace workspace, StoredFile file, Optional<Long> maxBytes) throws IOException {
        Optional<BinaryFormat> other =
                BinaryFormat.of(Storage.guarded(), file).filter(format -> format != BinaryFormat.WORKBOOK);
        if (other.isPresent()) {
            throw new BadWorkbook("it is " + other.get().description());
        }
        try {
            zip = new ZipFile(local(workspace, file).toFile(), ISO_8859_1);
        } catch (ZipException e) {
            throw new BadWorkbook("it is truncated, or it is not an .xlsx workbook (" + e.getMessage()
                    + "); save it again as .xlsx, or read text with read_csv");
        }
        long limit = maxBytes.orElse(Math.clamp(MAX_RATIO * file.size(), ALWAYS_ALLOWED_BYTES, MAX_BYTES));
        long bytes = (long) zip.stream()
                .mapToDouble(part -> (double) Math.abs(part.getSize()))
                .sum();
        if (bytes > limit) {
            zip.close();
            throw new BadWorkbook(
                    "it unpacks to %s bytes, and the limit for this file is %s; if you trust it, raise max_unpacked_size"
                            .formatted(bytes, limit));
        }
        zip.stream().forEach(part -> parts.put(part.getName().replace('\\', '/').replaceFirst("^/", ""), part));
    }

    /** The directory of an archive is at its end, so a remote file is copied first. */
    private static Path local(Workspace workspace, StoredFile file) throws IOException {
        Storage storage = Storage.guarded();
        Optional<Path> path = storage.localPath(file);
        if (path.isPresent()) {
            workspace.onClose(() -> storage.requireUnchanged(file));
            return path.get();
        }
        Path copy = workspace.newFile(".xlsx");
        try (InputStream in = storage.open(file)) {
            Files.copy(in, copy);
        }
        return copy;
    }

    boolean has(String part) {
        return parts.containsKey(part);
    }

    XmlPart open(String name, long maxBytes) throws IOException, XMLStreamException {
        ZipEntry part = parts.get(name);
        if (part == null) {
            throw BadWorkbook.damaged("it has no part " + ColumnNames.quoted(name));
        }
        if (part.getSize() > maxBytes) {
            throw new BadWorkbook(
                    "its part %s has more than %s bytes, which is the limit; copy the sheet into a new workbook, or save it as CSV"
                            .formatted(ColumnNames.quoted(name), maxBytes));
        }
        return new XmlPart(new Verified(zip.getInputStream(part), part));
    }

    /** Closes all parts too. */
    @Override
    public void close() throws IOException {
        zip.close();
    }

    /** The JDK checks neither the size nor the checksum of an entry. */
    private static final class Verified extends BlockStream {
        private final InputStream in;
        private final ZipEntry part;
        private final CRC32 checksum = new CRC32();
        private long bytes;

        Verified(InputStream in, ZipEntry part) {
            this.in = in;
            this.part = part;
        }

        @Override
        protected int readSome(byte[] into, int offset, int length) throws IOException {
            int count = in.read(into, offset, length);
            if (count > 0) {
                checksum.update(into, offset, count);
                bytes += count;
            }
            if (bytes > part.getSize()) {
                throw BadWorkbook.damaged(
                        "a part unpacks to more than the " + part.getSize() + " bytes that the archive declares");
            }
            if (count < 0 && checksum.getValue() != part.getCrc()) {
                throw BadWorkbook.damaged("the checksum of " + ColumnNames.quoted(part.getName()) + " is wrong");
            }
            return count;
        }
    }
}
