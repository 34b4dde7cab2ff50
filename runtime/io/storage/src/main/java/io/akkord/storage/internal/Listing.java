package io.akkord.storage.internal;

import io.akkord.storage.Storage;
import io.akkord.storage.StoredFile;
import io.akkord.storage.internal.store.Entry;
import io.akkord.storage.internal.store.FileClock;
import io.akkord.storage.internal.store.FlatStore;
import io.akkord.storage.internal.store.Guard;
import io.akkord.storage.internal.store.Location;
import io.akkord.storage.internal.store.Store;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The committed files that a pattern means.
 *
 * @param warnings sentences about what the user may have meant differently, such as data files with hidden names
 * @param underscored the files with content that are left out for a leading underscore, and that no writer puts beside data
 * @param doubt why a reader of complete data should refuse the pattern
 */
public record Listing(
        List<StoredFile> files, List<String> warnings, Optional<String> doubt, List<Location> underscored) {
    private static final int MOST_WALKS = 10;

    /** What Hadoop, Spark, their relatives and macOS put beside data. */
    private static final Pattern BOOKKEEPING = Pattern.compile(
            "(?s)_(SUCCESS|started_|committed_|temporary|tmp|\\$).*"
                    + "|_(common_|spark_)?metadata|_(delta_log|logs|symlink_format_manifest|impala_insert_staging|_MACOSX)|\\._.*|.*\\.crc");

    /** As {@link Storage#list}, but leaves it to the caller to report the warnings. */
    public static Listing of(Storage storage, String pattern) throws IOException {
        return of(storage, pattern, true);
    }

    /** Lists the committed files that still exist, for a reader that deletes files or detects missing ones itself. */
    public static Listing ofRemaining(Storage storage, String pattern) throws IOException {
        return of(storage, pattern, false);
    }

    private static Listing of(Storage storage, String pattern, boolean needsAllParts) throws IOException {
        Location location = Location.of(pattern);
        return location.isWeb()
                ? new Listing(List.of(Previews.takeOrStat(storage, pattern)), List.of(), Optional.empty(), List.of())
                : of(
                        StorageAccess.INSTANCE.store(storage, location),
                        StorageAccess.INSTANCE.guard(storage),
                        location,
                        needsAllParts);
    }

    /** Lists files in order to detect their format. The listing that follows at once does not download a web file again. */
    public static List<StoredFile> preview(Storage storage, String pattern) throws IOException {
        return Location.of(pattern).isWeb()
                ? List.of(Previews.stat(storage, pattern))
                : of(storage, pattern).files();
    }

    /** A commit may come during a walk, so a walk counts only if it agrees with the manifests, or if these have not changed. */
    private static Listing of(Store store, Guard guard, Location pattern, boolean needsAllParts) throws IOException {
        Manifests before = Manifests.NONE;
        for (int walks = 0; walks < MOST_WALKS; walks++) {
            Walk walk = new Walk(store, guard);
            addAlternatives(walk, guard, pattern);
            List<String> warnings = new ArrayList<>();
            Manifests after = Manifests.after(walk, store);
            if (after.equals(before) || after.agreeWith(walk)) {
                if (needsAllParts) {
                    after.requireComplete(walk);
                }
                hiddenData(walk).ifPresent(warnings::add);
                displacedData(walk).ifPresent(warnings::add);
                List<Entry> committed =
                        store instanceof FlatStore ? after.committed(walk.files()) : List.copyOf(walk.files());
                boolean hasParts = !walk.files().isEmpty() || !walk.staging().isEmpty();
                if (committed.isEmpty() && hasParts && after.equals(Manifests.NONE)) {
                    throw new NoSuchFileException(pattern.toString(), null, "has only parts that are not committed");
                }
                if (committed.isEmpty() && !walk.folderExists()) {
                    warnings.add(0, "no such file");
                    throw new NoSuchFileException(pattern.toString(), null, String.join("; ", warnings));
                }
                if (needsAllParts) {
                    FileClock.awaitNextTick(committed);
                }
                // A displaced file has another version, which a reader that follows files would take for a change.
                return new Listing(
                        stored(committed.stream()
                                .filter(file -> needsAllParts || !file.isDisplaced())
                                .toList()),
                        List.copyOf(warnings),
                        doubt(walk),
                        underscored(walk));
            }
            before = after;
        }
        throw neverAtRest(pattern);
    }

    static IOException neverAtRest(Location location) {
        return new FileSystemException(
                location.toString(),
                null,
                "is being rewritten faster than it can be listed; wait for its writers, or use a Delta Lake table");
    }

    /** Walks all that the braces of a pattern stand for. */
    private static void addAlternatives(Walk walk, Guard guard, Location pattern) throws IOException {
        Set<Location> alternatives = Glob.alternatives(pattern);
        if (guard.allows(pattern)) {
            // Braces may be part of a name.
            alternatives.add(pattern);
        }
        for (Location alternative : alternatives) {
            DoubleSlashes.find(alternative, location -> walk.add(location) ? Optional.of(location) : Optional.empty());
        }
    }

    private static List<StoredFile> stored(List<Entry> entries) throws IOException {
        List<StoredFile> files = new ArrayList<>();
        for (Entry entry : entries) {
            files.add(StorageAccess.INSTANCE.storedFileOf(entry));
        }
        return List.copyOf(files);
    }

    private static Optional<String> displacedData(Walk walk) {
        return walk.files().stream()
                .filter(Entry::isDisplaced)
                .findFirst()
                .map(file -> file.location() + " is read from " + file.actual().location()
                        + ", because a write that replaces its directory is running or was interrupted; the next write"
                        + " of that directory moves it back");
    }

    private static Optional<String> hiddenData(Walk walk) {
        Set<String> endings = walk.files().stream().map(Listing::ending).collect(Collectors.toSet());
        List<Location> data = walk.hidden().stream()
                .filter(entry -> entry.isFolder() || entry.size() > 0)
                .filter(entry -> entry.location().name().startsWith("_") || endings.contains(ending(entry)))
                .map(Entry::location)
                .filter(location -> !BOOKKEEPING.matcher(location.name()).matches())
                .toList();
        return data.stream()
                .findFirst()
                .map(first -> first + (data.size() == 1 ? " is" : " and " + (data.size() - 1) + " more are")
                        + " left out, because names that begin with _ or . are hidden; to read them, spell that character in the"
                        + " pattern, as in {*,_*}");
    }

    /** DuckDB reads such a file and Spark skips it, so only the user knows what is meant. */
    private static Optional<String> doubt(Walk walk) {
        Set<String> endings = walk.files().stream().map(Listing::ending).collect(Collectors.toSet());
        return underscored(walk).stream()
                .filter(file -> endings.contains(ending(file.name())))
                .findFirst()
                .map(file -> file + " looks like data, but names that begin with _ are hidden; write {*,_*} in the"
                        + " pattern to read such files, or [!_]* to leave them out");
    }

    private static List<Location> underscored(Walk walk) {
        return walk.hidden().stream()
                .filter(entry -> !entry.isFolder() && entry.size() > 0)
                .map(Entry::location)
                .filter(file -> file.name().startsWith("_")
                        && !BOOKKEEPING.matcher(file.name()).matches())
                .toList();
    }

    private static String ending(Entry entry) {
        return ending(entry.location().name());
    }

    /** Returns what follows the last dot of a name, or all of it. */
    public static String ending(String name) {
        return name.substring(name.lastIndexOf('.') + 1);
    }
}
