package io.akkord.execution.checkpoint;

import io.akkord.api.internal.os.OpenFiles;
import io.akkord.api.internal.os.OwnerOnly;
import io.akkord.api.internal.scratch.Fsync;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.UUID;
import java.util.stream.Stream;

/** Files that are there as a whole or not at all, and stay when the power fails. */
public final class DurableFiles {

    private DurableFiles() {}

    /** How a file that is whole comes to its name. */
    interface Naming {
        /** Replaces what has the name. */
        Naming REPLACE = OpenFiles::move;

        /** Fails with {@link FileAlreadyExistsException} if something has it. */
        Naming FIRST = (file, name) -> {
            try {
                Files.createLink(name, file);
            } catch (IOException | UnsupportedOperationException e) {
                if (Files.exists(name)) {
                    throw new FileAlreadyExistsException(name.toString());
                }
                // Some file systems have no links.
                REPLACE.give(file, name);
            }
        };

        void give(Path file, Path name) throws IOException;
    }

    /** Writes a file from its beginning to its end. */
    public interface Content {
        void writeTo(FileChannel file) throws IOException;
    }

    /** Writes a file in a folder that is there, and replaces what has the name. */
    public static void write(Path file, Content content) throws IOException {
        write(file.toAbsolutePath(), DurableFiles::create, content, () -> {}, Naming.REPLACE);
    }

    /** As {@link #write(Path, Content)}, of a file that no other account may read. */
    public static void writePrivately(Path file, Content content) throws IOException {
        write(file.toAbsolutePath(), OwnerOnly::channel, content, () -> {}, Naming.REPLACE);
    }

    /** As {@link #write(Path, Content)}, of an absolute path. */
    static void write(Path file, ResultFiles.Draft draft, Naming naming) throws IOException {
        Content bytes = channel -> {
            OutputStream out = new BufferedOutputStream(Channels.newOutputStream(channel));
            draft.writeTo(out);
            out.flush();
        };
        write(file, DurableFiles::create, bytes, draft.beforeVisible(), naming);
    }

    /**
     * Writes a temporary file, syncs it, gives it its name and syncs the directory.
     *
     * @param beforeNaming runs when the bytes are on the disk; if it throws, nothing has happened
     */
    private static void write(Path file, Creation creation, Content content, Runnable beforeNaming, Naming naming)
            throws IOException {
        Path temporary = file.resolveSibling(file.getFileName() + "." + UUID.randomUUID() + ".tmp");
        try {
            try (FileChannel channel = creation.open(temporary)) {
                content.writeTo(channel);
                channel.force(true);
            }
            beforeNaming.run();
            naming.give(temporary, file);
        } finally {
            OpenFiles.delete(temporary);
        }
        Fsync.name(file);
    }

    private interface Creation {
        FileChannel open(Path file) throws IOException;
    }

    private static FileChannel create(Path file) throws IOException {
        return FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
    }

    /** Makes missing directories, each synced into the one above it. */
    public static void makeFolder(Path folder) throws IOException {
        Path above = folder.getParent();
        if (Files.isDirectory(folder) || above == null) {
            return;
        }
        makeFolder(above);
        try {
            Files.createDirectory(folder);
        } catch (FileAlreadyExistsException e) {
            if (!Files.isDirectory(folder)) {
                throw e;
            }
        }
        sync(above);
    }

    /** Deletes a directory with all that is in it, if it is there. Links are deleted, not followed. */
    public static void deleteTree(Path tree) throws IOException {
        if (Files.notExists(tree, LinkOption.NOFOLLOW_LINKS)) {
            return;
        }
        try (Stream<Path> files = Files.walk(tree)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                OpenFiles.delete(file);
            }
        }
    }

    /** Makes the entries of a directory durable. */
    public static void sync(Path folder) throws IOException {
        Fsync.folder(folder);
    }
}
