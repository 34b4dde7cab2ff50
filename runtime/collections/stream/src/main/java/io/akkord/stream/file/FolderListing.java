package io.akkord.stream.file;

import io.akkord.api.internal.os.LocalPath;
import io.akkord.storage.Storage;
import io.akkord.storage.StoredFile;
import io.akkord.storage.internal.Listing;
import io.akkord.storage.internal.TableFormats;
import io.akkord.storage.internal.store.Location;
import io.akkord.stream.value.StreamException;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Lists the files of a {@link Folder}. */
final class FolderListing {

    /** The folders that begin with an underscore and are no partitions, and what writers put beside their data. */
    private static final Pattern HIDDEN =
            Pattern.compile("(^|/)_([^/=]*/|SUCCESS$|temporary-|started_|committed_)|\\.crc$|_\\$folder\\$$");

    /** A glob in which the name of a file may begin with an underscore that is written out. */
    private static final Pattern SPELLED = Pattern.compile("(^|[/{,])_[^/]*$");

    private final Storage storage = Storage.guarded();
    private final String root;
    private final Predicate<String> pattern;
    private final boolean matchesPaths;
    private final boolean spellsUnderscore;
    private final boolean skipsUnderscores;
    private final int depth;
    private final List<String> excluded;

    /**
     * @param descends whether to enter the subfolders of a local folder
     * @param outputFolders are left out, so that a stream does not read what it has written
     */
    FolderListing(Folder folder, boolean descends, List<String> outputFolders) {
        this.root = folder.path();
        String glob = folder.glob();
        String prefix = root.endsWith("/") ? root : root + "/";
        this.excluded = outputFolders.stream()
                .filter(output -> output.startsWith(prefix))
                .map(output -> output.substring(prefix.length()).replaceFirst("/*$", "/"))
                .toList();
        String relative = glob.startsWith("/") ? glob.substring(1) : glob;
        this.spellsUnderscore = SPELLED.matcher(glob).find();
        this.skipsUnderscores = folder.skipsUnderscores();
        this.pattern = LocalPath.glob(relative);
        this.matchesPaths = glob.contains("/");
        int reach = matchesPaths && !glob.contains("**") ? relative.split("/").length : Integer.MAX_VALUE;
        this.depth = descends ? reach : 1;
    }

    List<LogFile> files() throws IOException {
        if (!Storage.isUrl(root)) {
            return localFiles();
        }
        return spellsUnderscore && !skipsUnderscores ? filesWithUnderscores() : remoteFiles(root, !skipsUnderscores);
    }

    /** Also lists the remote files whose names begin with an underscore, as those of cameras do. */
    List<LogFile> filesWithUnderscores() throws IOException {
        if (!Storage.isUrl(root)) {
            return localFiles();
        }
        List<LogFile> files = remoteFiles(Storage.resolve(root, "**/{*,_*}"), false).stream()
                .filter(file -> !HIDDEN.matcher(file.name()).find())
                .toList();
        // A pattern finds nothing below a file, which only the plain listing refuses.
        return files.isEmpty() ? remoteFiles(root, false) : files;
    }

    /** Whether the files of a folder appear at once and complete. */
    static boolean isBucket(String folder) {
        return Storage.isUrl(folder) && !Location.of(folder).scheme().endsWith("hdfs");
    }

    void requireNoTable(String subfolder) throws IOException {
        TableFormats.whyNotRead(storage, Storage.resolve(root, subfolder)).ifPresent(why -> {
            throw new StreamException(why);
        });
    }

    private List<LogFile> remoteFiles(String selection, boolean refusesHiddenData) throws IOException {
        try {
            Location folder = Location.of(root);
            List<LogFile> files = new ArrayList<>();
            Listing listing = Listing.ofRemaining(storage, selection);
            for (StoredFile file : listing.files()) {
                if (!file.url().startsWith(folder.url() + "/")) {
                    throw new StreamException(folder + " is not a folder; name one, and select files with matching()");
                }
                String name = folder.relative(Location.of(file.url()));
                if (isSelected(name)) {
                    files.add(LogFile.remote(name, file));
                }
            }
            if (refusesHiddenData) {
                listing.underscored().stream()
                        .filter(hidden -> isSelected(folder.relative(hidden)))
                        .forEach(hidden -> requireNoData(hidden, files));
            }
            return files;
        } catch (NoSuchFileException none) {
            // A bucket has no empty folders.
            return List.of();
        } catch (TableFormats.TableFolderException table) {
            throw new StreamException(table.getReason(), table);
        }
    }

    private boolean isSelected(String name) {
        return matches(name) && excluded.stream().noneMatch(name::startsWith);
    }

    /** A file looks like data if it has the ending of the others. While there are none, any ending will do. */
    private static void requireNoData(Location hidden, List<LogFile> others) {
        String ending = Listing.ending(hidden.name());
        if (others.isEmpty()
                ? hidden.name().contains(".")
                : others.stream().anyMatch(file -> Listing.ending(file.name()).equals(ending))) {
            throw new StreamException(
                    hidden + " looks like data, but in a bucket names that begin with _ are hidden; call"
                            + " matching(\"{*,_*}\") to read such files, or matching(\"[!_]*\") to leave them out");
        }
    }

    private List<LogFile> localFiles() throws IOException {
        List<LogFile> files = new ArrayList<>();
        try {
            addFolder("", depth, new HashSet<>(), files);
        } catch (NoSuchFileException | NotDirectoryException none) {
            throw new StreamException(
                    "there is no folder " + root + " on this worker; create it, or mount it there", none);
        }
        return withoutAliases(files);
    }

    private void addFolder(String prefix, int levels, Set<Path> visited, List<LogFile> files) throws IOException {
        Path folder = Path.of(root, prefix);
        storage.find(folder.toString()); // Checks that the worker may read it.
        if (excluded.contains(prefix) || !visited.add(folder.toRealPath())) {
            return;
        }
        try (DirectoryStream<Path> children = Files.newDirectoryStream(folder)) {
            for (Path child : children) {
                String name = String.valueOf(child.getFileName());
                if (name.startsWith(".") || name.equals("_SUCCESS") || name.equals("lost+found")) {
                    continue;
                }
                try {
                    BasicFileAttributes found = Files.readAttributes(child, BasicFileAttributes.class);
                    if (found.isRegularFile() && matches(prefix + name)) {
                        files.add(LogFile.local(prefix + name, child, found));
                    } else if (found.isDirectory() && levels > 1 && !name.startsWith("_")) {
                        addFolder(prefix + name + "/", levels - 1, visited, files);
                    }
                } catch (NoSuchFileException gone) {
                    // It was removed during the listing, or is a link to nothing.
                }
            }
        } catch (DirectoryIteratorException e) {
            throw new IOException("cannot list " + folder, e);
        }
    }

    /** Leaves out a link such as {@code current} if the file that it points to is listed too. */
    private static List<LogFile> withoutAliases(List<LogFile> files) throws IOException {
        Map<String, List<LogFile>> byInode = files.stream()
                .collect(Collectors.groupingBy(file -> file.stamp().inode()));
        List<LogFile> distinct = new ArrayList<>();
        for (List<LogFile> names : byInode.values()) {
            names.sort(Comparator.comparing((LogFile file) -> Files.isSymbolicLink(Path.of(file.url())))
                    .thenComparing(LogFile::name));
            Set<Path> targets = new HashSet<>();
            for (LogFile file : names) {
                if (names.size() == 1 || targets.add(Path.of(file.url()).toRealPath())) {
                    distinct.add(file);
                }
            }
        }
        return distinct;
    }

    private boolean matches(String name) {
        return pattern.test(matchesPaths ? name : name.substring(name.lastIndexOf('/') + 1));
    }
}
