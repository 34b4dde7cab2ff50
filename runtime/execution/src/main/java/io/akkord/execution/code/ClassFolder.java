package io.akkord.execution.code;

import java.io.File;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemLoopException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Optional;
import java.util.Set;
import java.util.jar.JarFile;

/**
 * Packs a folder of the class path, without hidden files. One in which the program works, as with {@code java -cp .}, holds its
 * user's data and keys too: of that only classes are taken.
 */
final class ClassFolder extends SimpleFileVisitor<Path> {

    private static final int MOST_FILES = 100_000;

    private final Path root;
    private final boolean onlyClasses;
    private final PackedJar jar;
    private int seen;

    private ClassFolder(Path root, boolean onlyClasses) {
        this.root = root;
        this.onlyClasses = onlyClasses;
        this.jar = new PackedJar(root.toString());
    }

    static Optional<CodeFile> pack(Path folder, Path workingDirectory) throws IOException {
        ClassFolder visitor =
                new ClassFolder(folder, workingDirectory.toRealPath().startsWith(folder.toRealPath()));
        Files.walkFileTree(folder, Set.of(FileVisitOption.FOLLOW_LINKS), Integer.MAX_VALUE, visitor);
        return visitor.jar.finish();
    }

    @Override
    public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
        return isHidden(folder) && !folder.equals(root) ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
    }

    @Override
    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
        if (++seen > MOST_FILES) {
            throw new IOException(root + " is on the class path and has more than " + MOST_FILES
                    + " files; move the classes to a separate directory");
        }
        String name = root.relativize(file).toString().replace(File.separatorChar, '/');
        // A folder's manifest means nothing; in a jar it would.
        boolean wanted = onlyClasses ? name.endsWith(".class") : !name.equals(JarFile.MANIFEST_NAME);
        if (wanted && attributes.isRegularFile() && !isHidden(file)) {
            jar.add(name, attributes.size(), () -> Files.newInputStream(file));
        }
        return FileVisitResult.CONTINUE;
    }

    /** What the program itself cannot read is not missed. */
    @Override
    public FileVisitResult visitFileFailed(Path file, IOException error) throws IOException {
        if (error instanceof AccessDeniedException
                || error instanceof NoSuchFileException
                || error instanceof FileSystemLoopException) {
            return FileVisitResult.CONTINUE;
        }
        throw error;
    }

    private static boolean isHidden(Path file) {
        return String.valueOf(file.getFileName()).startsWith(".");
    }
}
