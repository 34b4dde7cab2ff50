package io.akkord.cluster.launcher;

import java.io.File;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Does for {@code akkord.cmd} what a batch file cannot do well. It finds out whether a checkout must be built, and writes the
 * options of Java to a file, because the class path is longer than a command may be. It needs no other jar.
 */
@SuppressWarnings("SystemOut") // The script reads the answer.
public final class WindowsOptions {

    /** The answer if the checkout must be built first. */
    static final String BUILD = "build";

    private static final List<String> SOURCES =
            List.of("pom.xml", "runtime", "persistence", "actors", "cluster-config", "samples");

    private static final Set<String> COMPUTING =
            Set.of("demo", "run", "run-workflow", "bench", "submit", "predict", "sql");

    private static final Set<String> LARGE = Set.of("simulate", "console", "report", "trace");

    private WindowsOptions() {}

    /** Takes the folder of the script, a folder for the file, and the command. Prints {@link #BUILD} or the name of the file. */
    public static void main(String[] args) throws IOException {
        Path script = Path.of(args[0]).toAbsolutePath().normalize();
        boolean isCheckout = Files.exists(script.resolve("pom.xml"));
        Path launcher = isCheckout ? script.resolve("runtime/tools/launcher/target") : script.resolveSibling("lib");
        Path lib = isCheckout ? launcher.resolve("lib") : launcher;
        Optional<Path> samples = jarIn(isCheckout ? script.resolve("samples/target") : lib, "akkord-samples-");
        if (isCheckout
                && System.getenv("AKKORD_NO_BUILD") == null
                && (samples.isEmpty() || isStale(script, launcher, samples.get()))) {
            System.out.println(BUILD);
            return;
        }
        Path first = samples.isPresent()
                ? samples.get()
                : jarIn(launcher, "akkord-launcher-").orElseThrow();
        List<String> options = new ArrayList<>(tuning(args[2]));
        options.addAll(List.of("-cp", classPath(first, lib)));
        System.out.println(write(Path.of(args[1]), options));
    }

    private static Optional<Path> jarIn(Path folder, String prefix) {
        return Stream.ofNullable(folder.toFile().list())
                .flatMap(Stream::of)
                .filter(name -> name.matches(prefix + ".*(?<!-tests|-sources|-javadoc)\\.jar"))
                .sorted()
                .findFirst()
                .map(folder::resolve);
    }

    /** Whether a source is newer than both the last jar and the last build by a script. */
    private static boolean isStale(Path checkout, Path launcher, Path jar) throws IOException {
        long built = Math.max(
                jar.toFile().lastModified(),
                launcher.resolve("akkord.stamp").toFile().lastModified());
        List<Path> changed = new ArrayList<>();
        for (String source : SOURCES) {
            Files.walkFileTree(checkout.resolve(source), new SimpleFileVisitor<>() {
                @Override
                public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
                    return Stream.of("target", "node_modules", "src/test").anyMatch(folder::endsWith)
                            ? FileVisitResult.SKIP_SUBTREE
                            : FileVisitResult.CONTINUE;
                }

                @Override
                public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                    if (attributes.lastModifiedTime().toMillis() > built) {
                        changed.add(file);
                    }
                    return FileVisitResult.CONTINUE;
                }
            });
        }
        return !changed.isEmpty();
    }

    private static List<String> tuning(String command) {
        List<String> options = new ArrayList<>(List.of(
                "-Xlog:disable", "--enable-native-access=ALL-UNNAMED", "--sun-misc-unsafe-memory-access=allow"));
        boolean isServer = command.equals("node") || command.equals("chaos");
        if (LARGE.contains(command)) {
            options.add("-XX:MaxRAMPercentage=60");
        } else if (!isServer && !COMPUTING.contains(command)) {
            options.add("-XX:TieredStopAtLevel=1");
        }
        // Java refuses to start with two collectors.
        if (!isServer && !System.getenv().getOrDefault("AKKORD_JAVA_OPTS", "").matches(".*-XX:\\+Use\\w+GC.*")) {
            options.add(COMPUTING.contains(command) ? "-XX:+UseParallelGC" : "-XX:+UseSerialGC");
        }
        return options;
    }

    /** The list has the separators of the machine that built it. */
    private static String classPath(Path first, Path lib) throws IOException {
        Stream<Path> libraries = Arrays.stream(Files.readString(first.resolveSibling("classpath.txt"))
                        .strip()
                        .split("[:;]"))
                .map(entry -> lib.resolve(entry.replaceFirst(".*[/\\\\]", "")));
        return Stream.concat(
                        Stream.concat(Stream.of(first), libraries).map(Path::toString),
                        Stream.ofNullable(System.getenv("AKKORD_CLASSPATH")).flatMap(WindowsOptions::entries))
                .collect(Collectors.joining(File.pathSeparator));
    }

    /** Java expands no wildcard in a file of options. */
    private static Stream<String> entries(String classPath) {
        return Arrays.stream(classPath.split(File.pathSeparator)).flatMap(entry -> {
            if (!entry.endsWith("*")) {
                return Stream.of(entry);
            }
            return Stream.ofNullable(new File(entry.substring(0, entry.length() - 1) + ".").listFiles())
                    .flatMap(Stream::of)
                    .map(File::getPath)
                    .filter(file -> file.endsWith(".jar"))
                    .sorted();
        });
    }

    /** The file is named by its content, so that commands which start at the same time cannot disturb each other. */
    private static String write(Path folder, List<String> options) throws IOException {
        byte[] content = options.stream()
                .map(option -> '"' + option.replace("\\", "\\\\") + "\"\n")
                .collect(Collectors.joining())
                .getBytes(Charset.forName(System.getProperty("sun.jnu.encoding", "UTF-8")));
        Path file = folder.resolve("akkord-" + UUID.nameUUIDFromBytes(content) + ".options");
        if (!Files.exists(file) || !Arrays.equals(Files.readAllBytes(file), content)) {
            Path draft = Files.write(Files.createTempFile(folder, "akkord-", ".draft"), content);
            try {
                Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
            } catch (IOException e) {
                Files.delete(draft);
                // Another start may have been faster, and Windows replaces no file that is being read.
                if (!Arrays.equals(Files.readAllBytes(file), content)) {
                    throw e;
                }
            }
        }
        return String.valueOf(file.getFileName());
    }
}
