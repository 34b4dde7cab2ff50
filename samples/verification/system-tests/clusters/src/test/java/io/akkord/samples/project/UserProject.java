package io.akkord.samples.project;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.cluster.jvm.RestrictedAccess;
import io.akkord.cluster.process.JvmFlags;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/**
 * A Maven project of somebody who has Akkord as a dependency, in {@code src/test/projects}. It gets the class path that Maven
 * would give it, with the artifacts of this build, and runs in a process of its own.
 */
final class UserProject {

    /** What a program printed. */
    record Run(String out, String err) {}

    private static final Pattern AKKORD_CLASS = Pattern.compile("io/akkord/[a-z/]*[A-Z][\\w$]*+(?!\\.class)");

    /** Several tests use the same project, and resolving it takes seconds. */
    private static final Map<Path, String> CLASS_PATHS = new ConcurrentHashMap<>();

    private final Path sources;
    private final Path directory;
    private final String classPath;
    private final List<String> javaOptions = new ArrayList<>();

    private UserProject(Path sources, Path directory, String classPath) {
        this.sources = sources;
        this.directory = directory;
        this.classPath = classPath;
    }

    /** @param directory the program's working directory */
    static UserProject resolve(String name, Path directory) throws Exception {
        return resolve(Path.of("src/test/projects", name), directory);
    }

    static UserProject resolve(Path project, Path directory) throws Exception {
        if (!CLASS_PATHS.containsKey(project)) {
            CLASS_PATHS.put(project, new MavenResolver(project.resolve("pom.xml"), Map.of()).classPath());
        }
        return new UserProject(project.resolve("src/main/java"), directory, CLASS_PATHS.get(project));
    }

    /** Builds a copy of the project with the {@code gradle} on the {@code PATH}, and runs the start script that Gradle makes. */
    static Run runWithGradle(String name, Path directory) throws Exception {
        Path project = Path.of("src/test/projects", name);
        try (Stream<Path> files = Files.walk(project)) {
            for (Path file : files.skip(1).toList()) {
                Files.copy(file, directory.resolve(project.relativize(file)));
            }
        }
        Path repository = directory.resolve("repository");
        new ThisBuild(project.resolve("pom.xml")).installInto(repository);
        UserProject copy = new UserProject(directory, directory, "");
        Run gradle = copy.execute("gradle", "--no-daemon", "-q", "-Dmaven.repo.local=" + repository, "installDist");
        Path script = directory.resolve("build/install/program/bin/program");
        assertThat(script).as(gradle.err()).exists();
        return copy.execute(script.toString());
    }

    private Run execute(String... command) throws IOException, InterruptedException {
        return await(process(List.of(command)).start());
    }

    /** Adds options of Java for all later runs. */
    UserProject withJavaOptions(String... options) {
        javaOptions.addAll(List.of(options));
        return this;
    }

    /** The names of the libraries' files. */
    List<String> libraries() {
        return Stream.of(classPath.split(":"))
                .map(file -> Path.of(file).getFileName().toString())
                .toList();
    }

    /** Loads the libraries of the project, and nothing of this test's class path. */
    URLClassLoader loader() throws IOException {
        List<URL> entries = new ArrayList<>();
        for (String entry : classPath.split(":")) {
            entries.add(Path.of(entry).toUri().toURL());
        }
        return new URLClassLoader(entries.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
    }

    /** The classes of Akkord that these name, also by way of others, and that the project does not have. */
    List<String> missingBehind(List<String> roots) throws IOException {
        Map<String, String> namedBy = new HashMap<>();
        Deque<String> open = new ArrayDeque<>(roots);
        List<String> missing = new ArrayList<>();
        try (URLClassLoader classes = loader()) {
            while (!open.isEmpty()) {
                String name = open.pop().replace('.', '/');
                try (InputStream file = classes.getResourceAsStream(name + ".class")) {
                    if (file == null) {
                        missing.add(name + ", named by " + namedBy.get(name));
                        continue;
                    }
                    AKKORD_CLASS
                            .matcher(new String(file.readAllBytes(), StandardCharsets.ISO_8859_1))
                            .results()
                            .map(MatchResult::group)
                            .filter(other -> namedBy.putIfAbsent(other, name) == null)
                            .forEach(open::add);
                }
            }
        }
        return missing;
    }

    /** As {@link #run}, for a project in Kotlin. */
    Run runKotlin(String... arguments) throws Exception {
        String source = sources.resolveSibling("kotlin").toAbsolutePath().toString();
        Run compiler = await(java(
                resolve("kotlin-compiler", directory).classPath,
                Stream.of(
                        // Only the program's classes are under test, so the compiler's own need no verification.
                        "-XX:+UnlockDiagnosticVMOptions",
                        "-XX:-BytecodeVerificationRemote",
                        "org.jetbrains.kotlin.cli.jvm.K2JVMCompiler",
                        "-no-stdlib",
                        "-jvm-target",
                        "25",
                        "-cp",
                        classPath,
                        "-d",
                        "classes",
                        source)));
        assertThat(directory.resolve("classes")).as(compiler.err()).isNotEmptyDirectory();
        return await(java("classes:" + classPath, Stream.concat(Stream.of("example.ProgramKt"), Stream.of(arguments))));
    }

    /** Compiles the project and runs its class {@code example.Program}. */
    Run run(String... arguments) throws Exception {
        return await(start("example.Program", arguments));
    }

    /** Compiles the project and starts a class of it. */
    Process start(String main, String... arguments) throws IOException {
        return compile(main, arguments).get().start();
    }

    /** Compiles the project, and returns commands that start a class of it. */
    Supplier<ProcessBuilder> compile(String main, String... arguments) throws IOException {
        Path classes = Files.createDirectories(directory.resolve("classes"));
        List<String> options =
                new ArrayList<>(List.of("-parameters", "-proc:none", "-cp", classPath, "-d", classes.toString()));
        try (Stream<Path> files = Files.walk(sources)) {
            files.map(Path::toString).filter(file -> file.endsWith(".java")).forEach(options::add);
        }
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, options.toArray(String[]::new)))
                .isZero();
        Path resources = sources.resolveSibling("resources").toAbsolutePath();
        return () -> command(
                classes + ":" + resources + ":" + classPath, Stream.concat(Stream.of(main), Stream.of(arguments)));
    }

    /** Runs a program without compiling it first, with options of Java. */
    Run runFromSource(String... options) throws Exception {
        Path program = sources.resolve("example/Program.java").toAbsolutePath();
        return await(java(classPath, Stream.concat(Stream.of(options), Stream.of(program.toString()))));
    }

    private Process java(String path, Stream<String> words) throws IOException {
        return command(path, words).start();
    }

    private ProcessBuilder command(String path, Stream<String> words) {
        Path java = Path.of(System.getProperty("java.home"), "bin", "java");
        List<String> command = new ArrayList<>(List.of(java.toString(), "-Xlog:disable", "-cp", path));
        command.addAll(JvmFlags.QUICK.with("-Xmx300m").flags());
        command.addAll(RestrictedAccess.options());
        command.addAll(javaOptions);
        words.forEach(command::add);
        return process(command);
    }

    private ProcessBuilder process(List<String> command) {
        return new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectError(directory.resolve("err").toFile());
    }

    Run await(Process process) throws IOException, InterruptedException {
        process.getOutputStream().close();
        String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        process.waitFor();
        return new Run(out, Files.readString(directory.resolve("err")));
    }
}
