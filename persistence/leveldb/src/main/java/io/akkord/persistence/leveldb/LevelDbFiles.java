package io.akkord.persistence.leveldb;

import io.akkord.persistence.leveldb.file.FileNames;
import io.akkord.persistence.store.JournalOpenElsewhereException;
import io.akkord.persistence.store.JournalUnavailableException;
import io.akkord.persistence.store.ReadFailures;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.iq80.leveldb.DB;
import org.iq80.leveldb.Options;

/** The files of a LevelDB directory. */
public final class LevelDbFiles {

    /** A journal that changes while it is copied so often is in use. */
    private static final int COPIES = 3;

    private LevelDbFiles() {}

    /**
     * A copy for tools in a temporary directory; the original is only read, and its lock is not touched.
     *
     * @throws JournalUnavailableException if it cannot be copied, or is opened before that is done: a copy would then be torn
     */
    public static PrivateCopy privateCopy(Path directory) {
        for (int tries = 0; tries < COPIES; tries++) {
            requireClosed(directory);
            PrivateCopy copy = copy(directory);
            if (copy.isCurrent() && LevelDbLock.holder(directory).isEmpty()) {
                return copy;
            }
            copy.close();
        }
        requireClosed(directory);
        throw writtenByUnseen(directory);
    }

    /** The kernel names only holders that this process may see: none of another container, nor of another machine. */
    static JournalUnavailableException writtenByUnseen(Path directory) {
        String who = "a process that cannot be seen from here";
        return new JournalOpenElsewhereException(
                "the journal " + directory + " is being written by " + who
                        + ", such as one in another container; ask its" + " cluster instead, or stop it first",
                who);
    }

    /** As {@link #privateCopy}, of a directory that cannot be opened meanwhile. */
    static PrivateCopy copy(Path directory) {
        try {
            return PrivateCopy.of(directory, data(directory));
        } catch (IOException e) {
            throw new JournalUnavailableException(
                    "the journal " + directory + " cannot be copied: " + e + "; check that it exists and can be read",
                    e);
        }
    }

    /**
     * Refuses a directory that a process has open, without touching it.
     *
     * @throws JournalUnavailableException naming the process, if one has
     */
    public static void requireClosed(Path directory) {
        OptionalLong holder = LevelDbLock.holder(directory);
        if (holder.isPresent()) {
            throw LevelDbLock.locked(directory, holder);
        }
    }

    /** Whether a directory has files of LevelDB with data, however damaged. */
    public static boolean hasData(Path directory) {
        try {
            return !data(directory).isEmpty();
        } catch (IOException e) {
            return false;
        }
    }

    /** Files that hold data, without the lock and the log of LevelDB's doings. */
    static List<Path> data(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS))
                    .filter(file -> FileNames.isData(file.getFileName().toString()))
                    .sorted()
                    .toList();
        }
    }

    /** Whether there is data; fails if there is and CURRENT does not lead to it. */
    static boolean requireSane(Path directory) {
        try {
            List<Path> data = data(directory);
            // The first manifest is alone if the creation of the database was broken off.
            if (data.isEmpty() || data.equals(List.of(directory.resolve(FileNames.FIRST_MANIFEST)))) {
                return false;
            }
            Path current = directory.resolve("CURRENT");
            if (!data.contains(current)) {
                throw insane(directory, "CURRENT is missing, although there are " + data.size() + " files with data");
            }
            String manifest = Files.readString(current).strip();
            if (!manifest.startsWith("MANIFEST-") || !data.contains(directory.resolve(manifest))) {
                throw insane(directory, "CURRENT names \"" + manifest + "\", which is not an existing MANIFEST file");
            }
            if (Files.size(directory.resolve(manifest)) == 0) {
                throw insane(directory, manifest + " is empty");
            }
            return true;
        } catch (CharacterCodingException e) {
            throw insane(directory, e.toString());
        } catch (IOException e) {
            throw unavailable(e);
        }
    }

    private static JournalUnavailableException insane(Path directory, String what) {
        return new JournalUnavailableException("the journal " + directory + " is incomplete: " + what
                + "; restore it from a backup, or move it away to begin with an empty one");
    }

    /** Throws {@link JournalUnavailableException} unless the failure of LevelDB proves damage. */
    static void requireDamage(Exception failure) {
        if (!ReadFailures.isDamage(failure)) {
            throw unavailable(failure);
        }
    }

    private static JournalUnavailableException unavailable(Exception cause) {
        return new JournalUnavailableException(
                "the journal cannot be accessed at the moment: " + cause
                        + "; check the disk, the permissions and the limit of open files, and try again",
                cause);
    }

    static JournalUnavailableException unopenable(Path directory, Exception cause) {
        if (!ReadFailures.isDamage(cause)) {
            return unavailable(cause);
        }
        return new JournalUnavailableException(
                "the journal " + directory + " cannot be opened: " + cause.getMessage() + "; restore it from a backup",
                cause);
    }

    /**
     * Makes a journal without events, as the first start of a coordinator does.
     *
     * @throws JournalUnavailableException if that fails
     */
    public static void create(Path directory) {
        try {
            open(Files.createDirectories(directory), new Options().createIfMissing(true))
                    .close();
        } catch (IOException e) {
            throw new JournalUnavailableException(
                    "the journal " + directory + " cannot be created: " + e
                            + "; specify a directory that this user can write to",
                    e);
        }
    }

    /** Opens a directory for a tool. */
    static DB open(Path directory, Options options) throws IOException {
        return LevelDbEngine.ofThisMachine().open(directory, options);
    }
}
