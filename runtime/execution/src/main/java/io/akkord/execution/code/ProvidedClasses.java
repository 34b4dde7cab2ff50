package io.akkord.execution.code;

import io.akkord.execution.trace.Tracing;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Lists the classes that a program always takes from the worker: those of Akkord, and of libraries that it shares with
 * Akkord.
 */
final class ProvidedClasses {

    private static final String AKKORD = "io/akkord/";

    private static final List<String> PACKAGES = List.of(
            AKKORD,
            "akka/",
            "scala/",
            "com/typesafe/config/",
            "com/fasterxml/jackson/",
            "org/slf4j/",
            "org/postgresql/",
            "org/bytedeco/");

    /** A program has these for five platforms, and a worker needs only its own. */
    private static final List<String> NATIVE =
            List.of("org/bytedeco/openblas/", "org/bytedeco/opencv/", "org/bytedeco/pytorch/");

    /** A task sees the span of its worker only through the same classes. */
    private static final String TELEMETRY = "io/opentelemetry/";

    /** Large jars of these packages that every worker has. Under other names they travel, and are not used. */
    private static final Pattern JARS = Pattern.compile("(scala-(library|reflect)|jackson-(core|databind)|postgresql"
            + "|akka-(actor|remote|stream|protobuf-v3|cluster(-sharding|-tools)?|distributed-data|persistence)"
            + "(-typed)?_2\\.13)-\\d[\\d.]*\\.jar");

    private ProvidedClasses() {}

    /** Whether a class file or another resource is looked for on the worker first. */
    static boolean isResource(String name) {
        return PACKAGES.stream().anyMatch(name::startsWith)
                || (Tracing.PROVIDER.isPresent() && name.startsWith(TELEMETRY));
    }

    static boolean isClass(String name) {
        return isResource(name.replace('.', '/'));
    }

    static boolean isJar(Path jar) {
        return JARS.matcher(String.valueOf(jar.getFileName())).matches();
    }

    /** Whether these are the files of one of Akkord's modules, or of the native libraries of its collections. */
    static boolean isModule(Collection<String> files) {
        List<String> code = files.stream()
                .filter(name -> name.endsWith(".class") || isNative(name))
                .filter(name -> !name.endsWith("module-info.class"))
                .toList();
        return !code.isEmpty() && code.stream().allMatch(name -> name.startsWith(AKKORD) || isNative(name));
    }

    private static boolean isNative(String name) {
        return NATIVE.stream().anyMatch(name::startsWith);
    }
}
