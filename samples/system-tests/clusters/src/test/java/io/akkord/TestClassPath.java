package io.akkord;

import java.io.File;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The class path for test programs that send their code to a cluster. */
public final class TestClassPath {
    private TestClassPath() {}

    /** The native libraries of collections and the servers of tests would only take time to send. */
    public static String withoutLargeLibraries() {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry -> new File(entry).length() < 8_000_000)
                .collect(Collectors.joining(File.pathSeparator));
    }
}
