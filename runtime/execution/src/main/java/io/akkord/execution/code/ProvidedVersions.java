package io.akkord.execution.code;

import io.akkord.core.attribute.AttributeKeys;
import io.akkord.core.graph.ProgramCode;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/** Compares the versions that a program and a worker have of the libraries among the {@link ProvidedClasses}. */
public final class ProvidedVersions {
    private static final String SEPARATOR = ", ";

    /** A library, and the property of one of its resources that has its version. */
    private record Library(String name, String resource, String property) {}

    private static final List<Library> LIBRARIES = List.of(
            new Library(
                    "Jackson", "META-INF/maven/com.fasterxml.jackson.core/jackson-databind/pom.properties", "version"),
            new Library("Akka", "version.conf", "akka.version"),
            new Library("Scala", "library.properties", "maven.version.number"));

    private static final Map<ClassLoader, String> KNOWN = Collections.synchronizedMap(new WeakHashMap<>());

    private ProvidedVersions() {}

    /** Returns a text such as "Jackson 2.16.1, Akka 2.8.5". It includes the copies that a parent loader hides. */
    public static String of(ClassLoader loader) {
        return KNOWN.computeIfAbsent(
                loader,
                isNew -> String.join(
                        SEPARATOR,
                        LIBRARIES.stream()
                                .flatMap(library -> versions(library, loader))
                                .distinct()
                                .toList()));
    }

    private static Stream<String> versions(Library library, ClassLoader loader) {
        Pattern line = Pattern.compile("(?m)^" + Pattern.quote(library.property()) + " ?= ?\"?([\\w.+-]+)");
        return loader.resources(library.resource())
                .flatMap(resource -> line.matcher(read(resource)).results())
                .map(found -> library.name() + " " + found.group(1));
    }

    private static String read(URL resource) {
        try {
            URLConnection connection = resource.openConnection();
            // A cached jar would stay open after its loader is closed.
            connection.setUseCaches(false);
            try (InputStream in = connection.getInputStream()) {
                return new String(in.readAllBytes(), StandardCharsets.UTF_8);
            }
        } catch (IOException unreadable) {
            return "";
        }
    }

    static void warnIfOthers(ProgramCode program, ClassLoader worker) {
        String wanted = program.attributes().get(AttributeKeys.LIBRARIES).orElse("");
        if (wanted.isEmpty()) {
            return;
        }
        List<String> present = List.of(of(worker).split(SEPARATOR));
        for (String version : wanted.split(SEPARATOR)) {
            String library = version.substring(0, version.indexOf(' ') + 1);
            present.stream()
                    .filter(each -> each.startsWith(library))
                    .findFirst()
                    .filter(used -> !used.equals(version))
                    .ifPresent(used -> LoggerFactory.getLogger(ProvidedVersions.class)
                            .warn(
                                    "The uploaded program {} has {}, but its tasks run with this worker's {}. Import"
                                            + " Akkord's BOM in its build, or relocate the library with a shading plugin.",
                                    program.attributes()
                                            .get(AttributeKeys.PROGRAM)
                                            .orElse(program.hash()),
                                    version,
                                    used));
        }
    }
}
