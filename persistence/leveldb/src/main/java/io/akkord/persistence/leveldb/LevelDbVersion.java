package io.akkord.persistence.leveldb;

import io.akkord.core.graph.FormatVersion;
import io.akkord.execution.checkpoint.DurableFiles;
import io.akkord.persistence.chain.HighWaterMark;
import io.akkord.persistence.store.JournalUnavailableException;
import io.akkord.persistence.store.JournalVersionException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** The version of a LevelDB journal, as a file among its marks.  */
public record LevelDbVersion(Path journal) {

    private Path file() {
        return HighWaterMark.directoryBeside(journal).resolve("version");
    }

    /**
     * Whether the journal has the present version.
     *
     * @throws JournalUnavailableException if the version cannot be read, or is newer than this release
     */
    public boolean isCurrent() {
        if (isMissing()) {
            return false;
        }
        int version = stored();
        if (version > FormatVersion.CURRENT) {
            throw new JournalVersionException("the journal " + journal + " has version " + version
                    + ", but this program supports " + FormatVersion.CURRENT
                    + "; use an Akkord release at least as new as the one that wrote it");
        }
        return version == FormatVersion.CURRENT;
    }

    /** @throws JournalUnavailableException if the version cannot be read, or is newer than this release */
    public void requireSupported() {
        var _ = isCurrent();
    }

    boolean isMissing() {
        return Files.notExists(file());
    }

    private int stored() {
        try {
            return Integer.parseInt(Files.readString(file()).strip());
        } catch (CharacterCodingException | NumberFormatException e) {
            throw new JournalUnavailableException(
                    "the journal's version cannot be read from " + file() + ": " + e
                            + "; delete that file, and try again",
                    e);
        } catch (IOException e) {
            throw LevelDbFiles.unopenable(journal, e);
        }
    }

    /** Stores the present version durably. The index of graphs must be complete and durable by then. */
    public void makeCurrent() {
        byte[] text = (FormatVersion.CURRENT + "\n").getBytes(StandardCharsets.US_ASCII);
        try {
            Files.createDirectories(file().getParent());
            DurableFiles.write(file(), channel -> channel.write(ByteBuffer.wrap(text)));
        } catch (IOException e) {
            throw new JournalUnavailableException(
                    "the journal's version cannot be written to " + file() + ": " + e
                            + "; make the directory writable for this user",
                    e);
        }
    }
}
