package io.akkord.execution.operation;

import io.akkord.api.Step;
import io.akkord.api.Workflow;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.JarURLConnection;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Searches the folders and jars of a class loader for the classes that mention a {@link Workflow} or a {@link Step}, without loading any. */
final class DeclaringClasses {

    private static final Logger LOG = LoggerFactory.getLogger(DeclaringClasses.class);
    private static final String MANIFEST = "META-INF/MANIFEST.MF";
    private static final String CLASS = ".class";
    private static final List<String> ANNOTATIONS =
            List.of(Workflow.class.descriptorString(), Step.class.descriptorString());

    /** Reading the classes of these large libraries would take seconds. */
    private static final Pattern LIBRARIES = Pattern.compile(
            "(META-INF|akka|scala|kotlin|jakarta|javax|org\\.(apache|springframework|hibernate|eclipse|duckdb)|com\\.(fasterxml|google)|io\\.(netty|delta))\\..*");

    /** The declaring classes of each jar that was read. Every version of sent code has the worker's jars below it. */
    private static final Map<String, List<String>> BY_JAR = new ConcurrentHashMap<>();

    private final Predicate<String> isWanted;
    private final Set<String> found = new TreeSet<>();

    private DeclaringClasses(Predicate<String> isWanted) {
        this.isWanted = isWanted;
    }

    static List<String> of(ClassLoader loader, Predicate<String> isWanted) {
        DeclaringClasses search = new DeclaringClasses(isWanted);
        for (URL root : roots(loader)) {
            try {
                search.in(root);
            } catch (IOException | UncheckedIOException | URISyntaxException unreadable) {
                LOG.warn("{} cannot be searched for workflows and steps: {}", root, unreadable.toString());
            }
        }
        return List.copyOf(search.found);
    }

    /** A loader names its folders as its root resources, and most of its jars by their manifests. */
    private static List<URL> roots(ClassLoader loader) {
        Map<String, URL> roots = new LinkedHashMap<>();
        for (ClassLoader each = loader; each != null; each = each.getParent()) {
            if (each instanceof URLClassLoader listed) {
                Arrays.stream(listed.getURLs()).forEach(url -> roots.put(url.toString(), url));
            }
        }
        Stream.concat(
                        loader.resources(""),
                        loader.resources(MANIFEST)
                                .filter(url -> url.getProtocol().equals("jar")))
                .forEach(url -> roots.put(url.toString(), url));
        return List.copyOf(roots.values());
    }

    private void in(URL root) throws IOException, URISyntaxException {
        if (root.openConnection() instanceof JarURLConnection connection) {
            // The loader shares this open jar, so it is not closed here.
            in(connection.getJarFile());
        } else if (root.getProtocol().equals("file")) {
            in(Path.of(root.toURI()));
        }
    }

    private void in(Path root) throws IOException {
        if (Files.isRegularFile(root)) {
            try (JarFile jar = new JarFile(root.toFile())) {
                in(jar);
            }
        } else if (Files.isDirectory(root)) {
            try (Stream<Path> files = Files.walk(root)) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    look(
                            root.relativize(file).toString().replace(File.separatorChar, '/'),
                            () -> Files.newInputStream(file));
                }
            }
        }
    }

    /** A jar that has no wanted class is not read. */
    private void in(JarFile jar) throws IOException {
        File file = new File(jar.getName());
        String version = jar.getName() + " " + file.lastModified() + " " + file.length() + " " + jar.size();
        List<String> declaring = BY_JAR.get(version);
        if (declaring == null && jar.stream().anyMatch(entry -> isCandidate(classIn(entry.getName())))) {
            DeclaringClasses whole = new DeclaringClasses(any -> true);
            for (JarEntry entry : Collections.list(jar.entries())) {
                whole.look(entry.getName(), () -> jar.getInputStream(entry));
            }
            declaring = List.copyOf(whole.found);
            BY_JAR.put(version, declaring);
        }
        if (declaring != null) {
            declaring.stream().filter(isWanted).forEach(found::add);
        }
    }

    /** Returns an empty text for a file that is no class. */
    private static String classIn(String file) {
        return file.endsWith(CLASS)
                ? file.substring(0, file.length() - CLASS.length()).replace('/', '.')
                : "";
    }

    private boolean isCandidate(String name) {
        return !name.isEmpty() && !LIBRARIES.matcher(name).matches() && isWanted.test(name);
    }

    private interface Content {
        InputStream open() throws IOException;
    }

    private void look(String file, Content content) throws IOException {
        String name = classIn(file);
        if (!isCandidate(name)) {
            return;
        }
        try (InputStream in = content.open()) {
            String text = new String(in.readAllBytes(), StandardCharsets.ISO_8859_1);
            if (ANNOTATIONS.stream().anyMatch(text::contains)) {
                found.add(name);
            }
        }
    }
}
