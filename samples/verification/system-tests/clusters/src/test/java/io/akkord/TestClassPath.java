package io.akkord;

import java.io.File;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The class path for test programs that send their code to a cluster. */
public final class TestClassPath {
    /** The groups of Akkord's own libraries, as folders of a Maven repository. */
    private static final List<String> GROUPS = List.of(
            "ch/qos/logback",
            "com/fasterxml/jackson",
            "com/typesafe",
            "com/hierynomus",
            "com/zaxxer",
            "info/picocli",
            "io/airlift",
            "org/agrona",
            "org/fusesource",
            "org/postgresql",
            "org/reactivestreams",
            "org/scala-lang",
            "org/slf4j");

    private TestClassPath() {}

    /** Akkord's modules and what a node needs. The libraries of collections, tools and tests would only take time to send. */
    public static String withoutUnusedLibraries() {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry -> isNeeded(new File(entry)))
                .collect(Collectors.joining(File.pathSeparator));
    }

    private static boolean isNeeded(File entry) {
        if (entry.isDirectory() || entry.getName().startsWith("akkord-")) {
            return true;
        }
        String path = entry.toURI().getPath();
        return !entry.getName().startsWith("akka-http")
                && GROUPS.stream().anyMatch(group -> path.contains("/" + group + "/"));
    }
}
