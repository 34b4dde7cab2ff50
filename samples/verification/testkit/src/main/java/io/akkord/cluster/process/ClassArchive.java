package io.akkord.cluster.process;

import io.akkord.cluster.node.FileTrees;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An archive for class data sharing, with which a process that has this JVM's class path starts in half the time. It is used if
 * the system property {@code testkit.archives} names a folder. The first JVM that needs it makes it, and all others with the same
 * jars find it there. Safe for use by several threads and processes.
 */
final class ClassArchive {

    private static final String FOLDER = System.getProperty("testkit.archives", "");
    private static final List<String> CLASS_PATH =
            List.of(System.getProperty("java.class.path", "").split(File.pathSeparator));

    private static @Nullable List<String> options;

    private ClassArchive() {}

    /**
     * The options of {@code java} for this JVM's class path, and for the archive if there is one. Only tests have an archive,
     * so the classes that it lacks are not verified again in each process.
     */
    static synchronized List<String> options() {
        if (options == null) {
            options = FOLDER.isEmpty()
                    ? List.of("-cp", String.join(File.pathSeparator, CLASS_PATH))
                    : List.of(
                            "-XX:SharedArchiveFile=" + archive(),
                            "-XX:+UnlockDiagnosticVMOptions",
                            "-XX:-BytecodeVerificationRemote",
                            "-cp",
                            jarsFirst());
        }
        return options;
    }

    private static Path archive() {
        Path archive = Path.of(FOLDER, "classes-" + fingerprint() + ".jsa");
        try {
            Path lockFile = Files.createDirectories(Path.of(FOLDER)).resolve("classes.lock");
            try (FileChannel lock = FileChannel.open(lockFile, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                lock.lock();
                if (Files.notExists(archive)) {
                    make(archive);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException("the class archive " + archive + " cannot be created", e);
        }
        return archive;
    }

    /** The JVM accepts an archive only if each jar has the time and size that it had then. */
    private static String fingerprint() {
        String jars = entries(true)
                .map(File::new)
                .map(jar -> jar + " " + jar.lastModified() + " " + jar.length())
                .collect(Collectors.joining());
        return Integer.toHexString((Runtime.version() + jars).hashCode());
    }

    private static void make(Path archive) throws IOException {
        Path work = Files.createTempDirectory("akkord-classes-");
        try {
            Path list = work.resolve("list");
            Path draft = Path.of(FOLDER, "classes.draft");
            java(
                    work,
                    "-XX:DumpLoadedClassList=" + list,
                    "-cp",
                    jarsFirst(),
                    ClassLoading.class.getName(),
                    work.toString());
            java(
                    work,
                    "-Xshare:dump",
                    "-XX:SharedClassListFile=" + list,
                    "-XX:SharedArchiveFile=" + draft,
                    "-cp",
                    entries(true).collect(Collectors.joining(File.pathSeparator)));
            deleteOutdated();
            Files.move(draft, archive, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            FileTrees.delete(work);
        }
    }

    private static void deleteOutdated() throws IOException {
        try (var archives = Files.newDirectoryStream(Path.of(FOLDER), "classes-*.jsa")) {
            for (Path outdated : archives) {
                Files.delete(outdated);
            }
        }
    }

    private static void java(Path work, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(NodeProcess.JAVA));
        command.addAll(JvmFlags.QUICK.flags());
        command.addAll(List.of(arguments));
        Process process = new ProcessBuilder(command)
                .directory(work.toFile())
                .redirectErrorStream(true)
                .start();
        Children.add(process);
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.onExit().join().exitValue() != 0) {
            throw new IOException("java " + arguments[0] + " has failed:\n" + output);
        }
    }

    /** Only jars can be archived, and they must come first. */
    private static String jarsFirst() {
        return Stream.concat(entries(true), entries(false)).collect(Collectors.joining(File.pathSeparator));
    }

    private static Stream<String> entries(boolean jars) {
        return CLASS_PATH.stream().filter(entry -> entry.endsWith(".jar") == jars);
    }
}
