package io.akkord.api.scratch;

import java.io.ByteArrayOutputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Keeps bytes in memory, and in a file once they are too many. It takes all of them even if the disk does not, so that the stream
 * which they come from can be read on; {@link #finish} tells. For one thread.
 */
public final class ScratchOutput extends OutputStream {
    private final ByteArrayOutputStream pending = new ByteArrayOutputStream();
    private final CRC32C crc = new CRC32C();
    private final int mostInMemory;
    private final Supplier<Path> folder;
    private @Nullable Path path;
    private @Nullable OutputStream file;
    private @Nullable ScratchException failure;

    public ScratchOutput(int mostInMemory, Supplier<Path> folder) {
        this.mostInMemory = mostInMemory;
        this.folder = folder;
    }

    @Override
    public void write(int oneByte) {
        write(new byte[] {(byte) oneByte}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int from, int length) {
        crc.update(bytes, from, length);
        if (length <= mostInMemory - pending.size()) {
            pending.write(bytes, from, length);
        } else {
            toFile(bytes, from, length, false);
        }
    }

    private void toFile(byte[] bytes, int from, int length, boolean isLast) {
        if (failure != null) {
            return;
        }
        try {
            if (file == null) {
                path = ScratchFile.newName(folder.get());
                file = new FileOutputStream(path.toFile());
            }
            pending.writeTo(file);
            pending.reset();
            file.write(bytes, from, length);
            if (isLast) {
                file.close();
            }
        } catch (IOException e) {
            failure = new ScratchException(
                    "the scratch file " + path + " cannot be written: " + e.getMessage()
                            + "; make room there, or set akkord.storage.spill to a folder on a larger disk",
                    e);
            discard();
        } catch (UncheckedIOException noFolder) {
            failure = new ScratchException(String.valueOf(noFolder.getMessage()), noFolder);
        }
    }

    /** The file, which is among these holds from now on; empty if all is {@linkplain #inMemory in memory}. */
    public Optional<ScratchFile> finish(Holds holds) throws ScratchException {
        if (path != null) {
            toFile(new byte[0], 0, 0, true);
        }
        if (failure != null) {
            throw failure;
        }
        Optional<ScratchFile> made =
                Optional.ofNullable(path).map(written -> ScratchFile.of(written, (int) crc.getValue(), holds));
        path = null;
        return made;
    }

    public byte[] inMemory() {
        return pending.toByteArray();
    }

    /** Deletes the file, unless it was finished. */
    public void discard() {
        try (OutputStream open = file) {
            file = null;
        } catch (IOException ofNoUseAnyway) {
            // The file is deleted below.
        }
        if (path != null) {
            ScratchFolder.delete(path);
        }
    }
}
