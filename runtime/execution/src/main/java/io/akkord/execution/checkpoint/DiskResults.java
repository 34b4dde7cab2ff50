package io.akkord.execution.checkpoint;

import io.akkord.api.internal.os.FileNames;
import io.akkord.api.internal.os.OpenFiles;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.stream.Stream;

/**
 * Results in a directory. A file is written under another name, synced, renamed, and its folder is synced. People share
 * directories, so no symbolic link in it is followed.
 */
record DiskResults(Path directory) implements ResultFiles {

    /** Something else, such as a symbolic link, is in the place of a file or of its folder. */
    static final class IrregularFileException extends IOException {
        private static final long serialVersionUID = 1L;

        IrregularFileException() {
            super("it is not a regular file in a regular directory");
        }
    }

    @Override
    public boolean write(String file, Draft draft, boolean replace) throws IOException {
        if (Files.isSymbolicLink(folderOf(file))) {
            throw new IOException(folderOf(file) + " is a symbolic link");
        }
        makeFolderOf(file);
        try {
            DurableFiles.write(pathOf(file), draft, replace ? DurableFiles.Naming.REPLACE : DurableFiles.Naming.FIRST);
            return true;
        } catch (FileAlreadyExistsException e) {
            if (replace) {
                throw e;
            }
            // The write that gave the file its name may have failed before it synced the folder.
            DurableFiles.sync(folderOf(file));
            return false;
        }
    }

    @Override
    public <T> T read(String file, ResultReader<T> reader) throws IOException {
        Path path = plain(file);
        try (InputStream in = Files.newInputStream(path, LinkOption.NOFOLLOW_LINKS)) {
            return reader.read(in, Files.size(path));
        }
    }

    @Override
    public byte[] head(String file, int length) throws IOException {
        try (InputStream in = Files.newInputStream(plain(file), LinkOption.NOFOLLOW_LINKS)) {
            return in.readNBytes(length);
        }
    }

    @Override
    public byte[] range(String file, long offset, int length) throws IOException {
        try (InputStream in = Files.newInputStream(plain(file), LinkOption.NOFOLLOW_LINKS)) {
            in.skipNBytes(offset);
            return in.readNBytes(length);
        }
    }

    @Override
    public long size(String file) throws IOException {
        return Files.size(plain(file));
    }

    @Override
    public ResultLocation locate(String file) throws IOException {
        return new ResultLocation.OnDisk(plain(file), CheckpointHeader.LENGTH);
    }

    private Path plain(String file) throws IOException {
        Path path = pathOf(file);
        if (!attributes(path.resolveSibling("")).isDirectory()
                || !attributes(path).isRegularFile()) {
            throw new IrregularFileException();
        }
        return path;
    }

    private static BasicFileAttributes attributes(Path path) throws IOException {
        return Files.readAttributes(path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
    }

    @Override
    public boolean link(String file, String second) {
        try {
            makeFolderOf(second);
            delete(second);
            Files.createLink(pathOf(second), pathOf(file));
            DurableFiles.sync(folderOf(second));
            return true;
        } catch (IOException | UnsupportedOperationException noLink) {
            return false;
        }
    }

    @Override
    public List<String> folders() throws IOException {
        return list(directory).stream().map(FileNames::nameOf).sorted().toList();
    }

    @Override
    public List<String> names(String folder) throws IOException {
        Path path = pathOf(folder);
        return isFolder(path) ? list(path) : List.of();
    }

    private static List<String> list(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(file -> file.getFileName().toString()).toList();
        } catch (NoSuchFileException e) {
            return List.of();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    @Override
    public void delete(String file) throws IOException {
        OpenFiles.delete(pathOf(file));
    }

    @Override
    public boolean deleteIfEmpty(String folder) throws IOException {
        try {
            if (isFolder(pathOf(folder))) {
                delete(folder);
            }
            return true;
        } catch (DirectoryNotEmptyException e) {
            return false;
        }
    }

    @Override
    public boolean rename(String folder, String other) throws IOException {
        if (!Files.notExists(pathOf(other), LinkOption.NOFOLLOW_LINKS)) {
            return false;
        }
        OpenFiles.move(pathOf(folder), pathOf(other));
        return true;
    }

    /** Of two graphs whose names differ only in letter case, the one that loses the race for the folder gets another at the second try. */
    private void makeFolderOf(String file) throws IOException {
        DurableFiles.makeFolder(folderOf(file));
        DurableFiles.makeFolder(folderOf(file));
    }

    private Path folderOf(String file) throws IOException {
        return pathOf(file).resolveSibling("");
    }

    /** The first name is that of a graph, which the file system may forbid or confuse with another. */
    private Path pathOf(String relative) throws IOException {
        int slash = relative.indexOf('/');
        return slash < 0
                ? FileNames.entryFor(directory, relative)
                : FileNames.entryFor(directory, relative.substring(0, slash)).resolve(relative.substring(slash + 1));
    }

    /** Asked for every graph, and mostly of nothing: with an option the JDK would throw and catch two exceptions for that. */
    private static boolean isFolder(Path path) {
        return Files.isDirectory(path) && !Files.isSymbolicLink(path);
    }
}
