package io.akkord.storage.internal;

import io.akkord.storage.internal.store.BlockStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import org.apache.commons.compress.archivers.zip.ZipArchiveInputStream;

/** The one file of a zip archive. Folders, and what macOS adds, do not count. */
final class ZippedFile extends BlockStream {
    private final ZipArchiveInputStream archive;
    private final ZipEntry file;
    private final CRC32 checksum = new CRC32();
    private boolean ended;

    ZippedFile(InputStream in) throws IOException {
        archive = new ZipArchiveInputStream(in);
        file = nextFile().orElseThrow(() -> new IOException("it holds no file"));
    }

    @Override
    protected int readSome(byte[] into, int offset, int length) throws IOException {
        int count = ended ? -1 : archive.read(into, offset, length);
        if (count >= 0) {
            checksum.update(into, offset, count);
        } else if (!ended) {
            checkEnd();
            ended = true;
        }
        return count;
    }

    private void checkEnd() throws IOException {
        Optional<ZipEntry> second = nextFile();
        if (second.isPresent()) {
            throw new IOException("it holds more than one file, " + file + " and " + second.get() + "; unpack it");
        }
        if (file.getCrc() != checksum.getValue()) {
            throw new IOException("the checksum of " + file + " is wrong");
        }
    }

    private Optional<ZipEntry> nextFile() throws IOException {
        for (ZipEntry entry = archive.getNextEntry(); entry != null; entry = archive.getNextEntry()) {
            String name = entry.getName();
            if (!entry.isDirectory() && !name.startsWith("__MACOSX/") && !name.endsWith(".DS_Store")) {
                return Optional.of(entry);
            }
        }
        return Optional.empty();
    }

    @Override
    public void close() throws IOException {
        archive.close();
    }
}
