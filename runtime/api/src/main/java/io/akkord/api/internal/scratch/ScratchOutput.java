package io.akkord.api.internal.scratch;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Keeps bytes in memory, and in a file once they are too many. It takes all of them even if the disk does not, so that the stream
 * which they come from can be read on; {@link #finish} tells. For one thread.
 */
public final class ScratchOutput extends OutputStream {
    /** Decides whether the disk takes more. */
    public interface Limit {
        void require(long written, long more) throws ScratchException;
    }

    /** The limit is asked once for so many bytes. */
    public static final int CHECK_EVERY_BYTES = 1 << 20;

    private final ByteArrayOutputStream pending = new ByteArrayOutputStream();
    private final CRC32C crc = new CRC32C();
    private final int mostInMemory;
    private final Supplier<Path> folder;
    private final @Nullable ScratchPack pack;
    private final Limit limit;
    private @Nullable BackingFile file;
    private long start;
    private long allowed;
    private @Nullable ScratchException failure;

    /** @param pack null for a file of its own */
    public ScratchOutput(int mostInMemory, Supplier<Path> folder, @Nullable ScratchPack pack, Limit limit) {
        this.limit = limit;
        this.pack = pack;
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
            toFile(bytes, from, length);
        }
    }

    private void toFile(byte[] bytes, int from, int length) {
        if (failure != null) {
            return;
        }
        try {
            if (file == null) {
                file = pack == null ? new BackingFile(folder.get()) : pack.take(folder);
                start = file.appended();
            }
            long more = (long) pending.size() + length;
            if (file.appended() + more > allowed) {
                limit.require(file.appended(), more);
                allowed = file.appended() + Math.max(more, CHECK_EVERY_BYTES);
            }
            file.append(pending.toByteArray(), 0, pending.size());
            pending.reset();
            file.append(bytes, from, length);
        } catch (ScratchException refused) {
            failure = refused;
            discard();
        } catch (IOException e) {
            failure = unwritable(Objects.requireNonNull(file), e);
            discard();
        } catch (UncheckedIOException noFolder) {
            failure = new ScratchException(String.valueOf(noFolder.getMessage()), noFolder);
        }
    }

    private static ScratchException unwritable(BackingFile backing, IOException e) {
        return new ScratchException(
                "the scratch file " + backing.file + " cannot be written: " + e.getMessage()
                        + "; free up disk space, or set akkord.storage.spill to a directory on a larger disk",
                e);
    }

    /** The file, which is among these holds from now on; empty if all is {@linkplain #inMemory in memory}. */
    public Optional<ScratchFile> finish(Holds holds) throws ScratchException {
        if (file != null) {
            toFile(new byte[0], 0, 0);
        }
        if (failure != null) {
            throw failure;
        }
        BackingFile written = file;
        if (written == null) {
            return Optional.empty();
        }
        file = null;
        ScratchFile made = new ScratchFile(written, start, written.appended() - start, (int) crc.getValue());
        try {
            if (pack == null) {
                written.seal();
            } else {
                pack.giveBack(written);
            }
        } catch (IOException e) {
            throw unwritable(written, e);
        }
        holds.adopt(made);
        return Optional.of(made);
    }

    public byte[] inMemory() {
        return pending.toByteArray();
    }

    /** Gives up what was written, unless it was finished. */
    public void discard() {
        if (file != null) {
            file.sealQuietly();
            file = null;
        }
    }
}
