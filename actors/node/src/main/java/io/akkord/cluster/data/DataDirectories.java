package io.akkord.cluster.data;

import com.typesafe.config.Config;
import io.akkord.api.SettingsException;
import io.akkord.api.internal.os.OperatingSystem;
import io.akkord.api.internal.os.OwnerOnly;
import io.akkord.cluster.settings.SettingsReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Keeps other accounts out of the directories in which Akkord stores data, unless {@code akkord.storage.shared} is on. Closing
 * a directory protects all that is in it, so whatever writes there needs no care of its own.
 */
public record DataDirectories(boolean isShared) {

    /** What Akkord puts into {@code akkord.directory}. */
    private static final Pattern OWN_ENTRY = Pattern.compile("journal(-.*)?|snapshots|checkpoints|code|spill|executing"
            + "|measurements|outbox|pools|runs|logs|certs|secret|sql-history|audit\\.jsonl.*|akkord-scratch-.*");

    public static DataDirectories of(Config config) {
        return new DataDirectories(SettingsReader.sharesStorage(config));
    }

    /** Closes {@code akkord.directory}, unless it has other content, whose readers would be locked out. */
    public void protectBase(Path base) {
        if (isShared) {
            return;
        }
        try (Stream<Path> entries = Files.list(base)) {
            if (entries.allMatch(entry -> OWN_ENTRY
                            .matcher(String.valueOf(entry.getFileName()))
                            .matches())
                    && !OwnerOnly.isPrivate(base)
                    && obstacle(base).isEmpty()) {
                OwnerOnly.restrictExisting(base);
            }
        } catch (IOException absentOrNotOurs) {
            // Each directory in it is also protected by itself.
        }
    }

    /** Creates a private directory ahead of its use, but leaves an existing one as it is, because it may be a place such as {@code /var/tmp}. */
    public void create(Path directory) {
        try {
            if (!isShared && !Files.isDirectory(directory)) {
                protect(Files.createDirectories(directory));
            }
        } catch (IOException e) {
            // It may never be needed, and whatever needs it reports the cause.
        }
    }

    /**
     * Closes a file or directory that only Akkord uses, if it exists and can be written.
     *
     * @throws SettingsException if other accounts can reach it, and that cannot or must not be changed
     */
    public void protect(Path path) {
        try {
            if (isShared || !takesData(path) || OwnerOnly.isPrivate(path)) {
                return;
            }
            Optional<String> obstacle = obstacle(path);
            if (obstacle.isEmpty()) {
                OwnerOnly.restrictExisting(path);
            } else if (!OwnerOnly.isOutOfReach(path)
                    && OwnerOnly.canBePrivateIn(
                            Files.isDirectory(path)
                                    ? path
                                    : path.toAbsolutePath().resolveSibling(""))) {
                throw refusal(path, obstacle.get());
            }
        } catch (IOException e) {
            throw refusal(path, "its permissions cannot be changed (" + e + ")");
        }
    }

    /** A device such as {@code /dev/stdout} may stand in for a file, and is left alone. */
    private static boolean takesData(Path path) {
        return Files.isWritable(path)
                && (Files.isDirectory(path) || Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS));
    }

    private static Optional<String> obstacle(Path path) throws IOException {
        Path real = path.toRealPath();
        if (OwnerOnly.isPublic(real)
                || Path.of("").toRealPath().startsWith(real)
                || OperatingSystem.home().filter(home -> home.startsWith(real)).isPresent()) {
            return Optional.of("it also serves other purposes");
        }
        if (!OwnerOnly.canRestrict(real)) {
            return Optional.of("this account may not change its permissions");
        }
        return Files.isDirectory(real)
                ? OwnerOnly.otherAccountIn(real).map(account -> "it has files of the account " + account)
                : Optional.empty();
    }

    private static SettingsException refusal(Path path, String obstacle) {
        return new SettingsException("other accounts can read " + path + ", and it cannot be made private, because "
                + obstacle + "; choose a directory of its own for Akkord, such as a new one below it, or set"
                + " akkord.storage.shared = on to keep its permissions");
    }
}
