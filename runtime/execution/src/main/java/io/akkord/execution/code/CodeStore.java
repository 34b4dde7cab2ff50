package io.akkord.execution.code;

import io.akkord.api.internal.os.OpenFiles;
import io.akkord.api.internal.scratch.Fsync;
import io.akkord.core.graph.ProgramCode;
import io.akkord.core.protocol.CodePart;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * A directory of {@link CodeFile}s. A file gets its name only when it is whole, durable, and has the hash that the name says. Safe
 * for use by several threads and processes.
 */
public final class CodeStore implements SharedCode {

    /** Bytes of each part of a file but the last. */
    public static final int PART_BYTES = 128 * 1024;

    /** The answer to a part of a file that is there. */
    public static final int WHOLE = Integer.MAX_VALUE;

    private static final Pattern HASH = Pattern.compile("[0-9a-f]{64}");
    private static final Duration ABANDONED = Duration.ofDays(1);

    private final Path directory;

    /** The directory is made with the first file. */
    public CodeStore(Path directory) {
        this.directory = directory.toAbsolutePath().normalize();
    }

    /** The one of a cluster, in the directory of its stored results. */
    public static CodeStore among(Path checkpoints) {
        return new CodeStore(checkpoints.resolve(ProgramCode.FOLDER));
    }

    /** Whether a text can be the name of a file. */
    public static boolean isHash(String text) {
        return HASH.matcher(text).matches();
    }

    @Override
    public void copy(String hash, Path to) throws IOException {
        Files.copy(file(hash), to);
    }

    boolean has(String hash) {
        return isHash(hash) && Files.isRegularFile(directory.resolve(hash));
    }

    /** Those of the files that are not here. The others get the present time, which tells people what is in use. */
    @Override
    public List<String> lacking(List<String> hashes) {
        hashes.stream()
                .filter(this::has)
                .forEach(hash -> directory.resolve(hash).toFile().setLastModified(System.currentTimeMillis()));
        return hashes.stream().filter(hash -> !has(hash)).toList();
    }

    @Override
    public int take(CodePart part) throws IOException {
        Path growing = unfinished(part.hash(), Long.toHexString(part.upload()));
        if (has(part.hash())) {
            Files.deleteIfExists(growing);
            return WHOLE;
        }
        int there = (int) (growing.toFile().length() / PART_BYTES);
        if (part.index() < 0 || part.index() > there) {
            return there;
        }
        if (part.index() == 0) {
            prepare();
        }
        try (RandomAccessFile file = new RandomAccessFile(growing.toFile(), "rw")) {
            file.seek((long) part.index() * PART_BYTES);
            file.write(part.bytes());
        }
        if (part.last() && !finish(growing, part.hash())) {
            throw new IOException("the received code does not have the hash " + part.hash()
                    + "; if the file has changed since the program started, start the program again");
        }
        return part.last() ? WHOLE : part.index() + 1;
    }

    /** Takes a whole file of this machine, and says where it is. */
    Path put(CodeFile code) throws IOException {
        long upload = UUID.randomUUID().getLeastSignificantBits();
        int next = 0;
        while (next != WHOLE) {
            next = take(code.part(upload, next));
        }
        return file(code.hash());
    }

    /** The file with this hash, checked; copied from another store if it is missing here, or damaged. */
    Path obtain(String hash, SharedCode from) throws IOException {
        Optional<Path> intact = intact(hash);
        if (intact.isPresent()) {
            return intact.get();
        }
        prepare();
        Path copy = unfinished(hash, UUID.randomUUID().toString());
        try {
            from.copy(hash, copy);
        } catch (NoSuchFileException e) {
            throw new IOException(
                    from + "/" + hash
                            + " is missing; restore it from a backup, or start the program again, which sends it, and give all nodes the same akkord.storage.checkpoints",
                    e);
        }
        if (!finish(copy, hash)) {
            throw new IOException(
                    from + "/" + hash + " is damaged; delete it and start the program again, which sends it");
        }
        return file(hash);
    }

    /** The file with this hash, if it is here and has it. */
    public Optional<Path> intact(String hash) throws IOException {
        return has(hash) && CodeFile.of(file(hash)).hash().equals(hash) ? Optional.of(file(hash)) : Optional.empty();
    }

    /** Returns a file that was taken whole. */
    public Path requireIntact(String hash) throws IOException {
        return intact(hash).orElseThrow(() -> new IOException(this + "/" + hash + " is damaged; delete it"));
    }

    /** Makes the directory, and deletes what writers that died have left. */
    private void prepare() throws IOException {
        make(directory);
        long before = System.currentTimeMillis() - ABANDONED.toMillis();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "[0-9a-f]".repeat(64) + ".*.part")) {
            for (Path file : files) {
                if (file.toFile().lastModified() < before) {
                    Files.deleteIfExists(file);
                }
            }
        }
    }

    private static void make(Path folder) throws IOException {
        Path above = folder.getParent();
        if (above != null && !Files.isDirectory(folder)) {
            make(above);
            Files.createDirectories(folder);
            Fsync.folder(above);
        }
    }

    /** Gives a file its name; deletes it and answers false if it has another hash. */
    private boolean finish(Path written, String hash) throws IOException {
        if (!CodeFile.of(written).hash().equals(hash)) {
            Files.delete(written);
            return false;
        }
        Fsync.file(written);
        OpenFiles.move(written, file(hash));
        Fsync.folder(directory);
        return true;
    }

    private Path unfinished(String hash, String writer) throws IOException {
        return file(hash).resolveSibling(hash + "." + writer + ".part");
    }

    private Path file(String hash) throws IOException {
        if (!isHash(hash)) {
            throw new IOException("\"" + hash + "\" is not a SHA-256 hash of 64 hexadecimal digits");
        }
        return directory.resolve(hash);
    }

    @Override
    public String toString() {
        return directory.toString();
    }
}
