package io.akkord.samples.architecture;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.Source;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The main classes of every module in the checkout. Modules are found by their folders, so no rule can miss a new one. */
public final class Project {

    private static final Path ROOT = Path.of("..");
    private static final int DEPTH = 4;
    private static final String SOURCES = "src/main/java";

    /** The folders of all modules that have sources, such as {@code runtime/core}. */
    static final List<String> MODULES = files(ROOT, DEPTH, "pom.xml").stream()
            .map(Path::getParent)
            .filter(module -> Files.isDirectory(module.resolve(SOURCES).resolve("io/akkord")))
            .map(module -> ROOT.relativize(module).toString())
            .toList();

    /** The module of each source file, such as {@code io/akkord/api/Task.java}. */
    static final Map<String, String> SOURCE_FILES = sourceFiles();

    /** A folder of classes may still hold some whose sources are gone; these are left out. */
    public static final JavaClasses CLASSES = new ClassFileImporter()
            .importPaths(MODULES.stream().map(Project::classFolder).toList())
            .that(DescribedPredicate.describe(
                    "have a source", type -> moduleOf(type).isPresent()));

    private Project() {}

    /** Empty for a class of a library or of the JDK. */
    static Optional<String> moduleOf(JavaClass type) {
        JavaClass element = type.getBaseComponentType();
        return element.getSource()
                .flatMap(Source::getFileName)
                .map(file -> SOURCE_FILES.get(element.getPackageName().replace('.', '/') + "/" + file));
    }

    /** Returns the path of a file such as {@code io/akkord/api/Task.java}. */
    public static Path sourceOf(String file) {
        return ROOT.resolve(SOURCE_FILES.get(file)).resolve(SOURCES).resolve(file);
    }

    private static Map<String, String> sourceFiles() {
        Map<String, String> modules = new TreeMap<>();
        for (String module : MODULES) {
            Path sources = ROOT.resolve(module).resolve(SOURCES);
            files(sources, Integer.MAX_VALUE, ".java")
                    .forEach(file -> modules.put(sources.relativize(file).toString(), module));
        }
        return modules;
    }

    private static Path classFolder(String module) {
        Path classes = ROOT.resolve(module).resolve("target/classes");
        if (!Files.isDirectory(classes)) {
            throw new IllegalStateException(module + " is not compiled: build it before this test");
        }
        return classes;
    }

    private static List<Path> files(Path folder, int depth, String ending) {
        try (Stream<Path> all = Files.walk(folder, depth)) {
            return all.filter(file -> file.toString().endsWith(ending)).sorted().toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
