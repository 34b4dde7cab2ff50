package io.akkord.samples.upgrade;

import io.akkord.api.AkkordException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.spi.ToolProvider;

/** Makes the jar of the load. It is kept as a source, since a class of this build would not be sent to the workers of this build. */
final class LoadProgram {

    private static final String NAME = "UpgradeLoad";

    private LoadProgram() {}

    /** @param folder a new one */
    static Path jarIn(Path folder) throws IOException {
        Path source = Files.createDirectories(folder).resolve(NAME + ".java");
        try (InputStream text = Objects.requireNonNull(LoadProgram.class.getResourceAsStream(NAME + ".java"))) {
            Files.copy(text, source);
        }
        String classes = folder.resolve("classes").toString();
        Path jar = folder.resolve("load.jar");
        run("javac", "-proc:none", "-source", "17", "-target", "17", "-d", classes, source.toString());
        run("jar", "--create", "--file", jar.toString(), "--main-class", "load." + NAME, "-C", classes, ".");
        return jar;
    }

    private static void run(String name, String... arguments) {
        ToolProvider tool = ToolProvider.findFirst(name)
                .orElseThrow(() -> new AkkordException("this Java has no " + name + "; set JAVA_HOME to a JDK"));
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(said, true, StandardCharsets.UTF_8);
        if (tool.run(out, out, arguments) != 0) {
            throw new AkkordException(
                    name + " failed on the drill's program: " + said.toString(StandardCharsets.UTF_8));
        }
    }
}
