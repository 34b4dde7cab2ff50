package io.akkord.execution.operation;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.Task;
import java.io.IOException;
import java.io.StringWriter;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/** Compiles versions of a program whose public class is {@code shop.Shop}, each for a class loader of its own. */
final class Builds implements AutoCloseable {
    private final JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    private final StandardJavaFileManager files = compiler.getStandardFileManager(null, null, null);
    private final List<URLClassLoader> loaders = new ArrayList<>();

    Class<?> compile(Path directory, String source) throws IOException, ClassNotFoundException {
        Path classes = Files.createTempDirectory(directory, "build");
        Path file = Files.writeString(
                classes.resolve("Shop.java"),
                "package shop; import io.akkord.api.*; import java.util.*; import java.util.function.*; " + source);
        String api =
                Task.class.getProtectionDomain().getCodeSource().getLocation().getPath();
        StringWriter messages = new StringWriter();
        boolean isCompiled = compiler.getTask(
                        messages,
                        files,
                        null,
                        List.of("-proc:none", "-cp", api, "-d", classes.toString()),
                        null,
                        files.getJavaFileObjects(file))
                .call();
        assertThat(isCompiled).as(messages::toString).isTrue();
        return load(classes.toUri().toURL());
    }

    /** Loads the same classes again, as another process would. */
    Class<?> reload(Class<?> shop) throws ClassNotFoundException {
        return load(shop.getProtectionDomain().getCodeSource().getLocation());
    }

    private Class<?> load(URL classes) throws ClassNotFoundException {
        loaders.add(new URLClassLoader(new URL[] {classes}, Builds.class.getClassLoader()));
        return loaders.getLast().loadClass("shop.Shop");
    }

    @Override
    public void close() throws IOException {
        files.close();
        for (URLClassLoader loader : loaders) {
            loader.close();
        }
    }
}
