package io.akkord.persistence.leveldb;

import io.akkord.core.graph.ClusterVersion;
import io.akkord.execution.checkpoint.DurableFiles;
import io.akkord.persistence.chain.HighWaterMark;
import io.akkord.persistence.store.JournalUnavailableException;
import io.akkord.persistence.store.JournalVersionException;
import io.akkord.persistence.store.StoredVersion;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** The version of a LevelDB journal, as a file among its marks. A journal without that file has the oldest version. */
public record LevelDbVersion(Path journal) implements StoredVersion {

    private Path file() {
        return HighWaterMark.directoryBeside(journal).resolve("version");
    }

    /** Must be called before the journal is opened for the first time. */
    @Override
    public int read() {
        if (Files.notExists(file())) {
            if (!Files.notExists(journal.resolve("CURRENT"))) {
                return ClusterVersion.OLDEST;
            }
            raise(ClusterVersion.NEWEST);
        }
        int version = stored();
        if (version > ClusterVersion.NEWEST) {
            throw new JournalVersionException("the journal " + journal + " has version " + version
                    + ", but this program supports " + ClusterVersion.NEWEST
                    + "; use an Akkord release at least as new as the one that wrote it");
        }
        return version;
    }

    private int stored() {
        try {
            return Integer.parseInt(Files.readString(file()).strip());
        } catch (CharacterCodingException | NumberFormatException e) {
            throw new JournalUnavailableException(
                    "the journal's version cannot be read from " + file() + ": " + e
                            + "; delete that file, and run: akkord upgrade",
                    e);
        } catch (IOException e) {
            throw LevelDbFiles.unopenable(journal, e);
        }
    }

    @Override
    public void raise(int version) {
        byte[] text = (version + "\n").getBytes(StandardCharsets.US_ASCII);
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

    @Override
    public boolean isShared() {
        return false;
    }
}
