package io.akkord.samples.bench;

import io.akkord.api.AkkordException;
import io.akkord.api.SettingsException;
import io.akkord.storage.internal.testkit.Jars;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.tools.JavaCompiler;
import javax.tools.ToolProvider;

/** Another system's program in one file of Java. Its lines {@code //DEPS group:name:version} name the libraries that it needs. */
public record JavaPeer(Path source) {

    private static final String NEEDS = "//DEPS ";

    /** The command that starts a JVM like this one. */
    public static String java() {
        return Path.of(System.getProperty("java.home"), "bin", "java").toString();
    }

    /** The class path of its libraries, which Maven fetches. */
    public String libraries() throws IOException {
        String[] needs = Files.readAllLines(source).stream()
                .filter(line -> line.startsWith(NEEDS))
                .map(line -> line.substring(NEEDS.length()))
                .toArray(String[]::new);
        return String.join(File.pathSeparator, Jars.of(needs));
    }

    /**
     * Compiles it into a folder, so that no compiler runs in the JVM that is measured, and returns its whole class path.
     *
     * @param shared a class of the benchmark that the program uses
     */
    public String compile(Path classes, Class<?> shared) throws IOException {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        if (compiler == null) {
            throw new SettingsException("this Java has no compiler for " + source + "; set JAVA_HOME to a JDK");
        }
        String libraries = libraries()
                + File.pathSeparator
                + Path.of(URI.create(shared.getProtectionDomain()
                        .getCodeSource()
                        .getLocation()
                        .toString()));
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        if (compiler.run(null, said, said, "-proc:none", "-cp", libraries, "-d", classes.toString(), source.toString())
                != 0) {
            throw new AkkordException(source + " does not compile:\n" + said.toString(StandardCharsets.UTF_8));
        }
        return classes + File.pathSeparator + libraries;
    }
}
