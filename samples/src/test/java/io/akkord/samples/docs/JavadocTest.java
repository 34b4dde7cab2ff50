package io.akkord.samples.docs;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ModifiersTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePath;
import com.sun.source.util.Trees;
import io.akkord.samples.released.PublicSurface;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.element.Modifier;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the Javadoc of the public API. */
class JavadocTest {

    private static final Pattern EXAMPLE = Pattern.compile("(?s)<pre>\\{@code\n(.*?)}</pre>");
    private static final Pattern TYPE_NAME = Pattern.compile("(?<![\\w.])([A-Z]\\w*)");

    private static List<Path> api;
    private static List<String> publicTypes;

    @BeforeAll
    static void findTheSources() throws IOException {
        try (Stream<Path> files = Files.walk(Path.of(".."))) {
            List<Path> all = files.filter(file -> file.toString().endsWith(".java"))
                    .filter(file -> className(file).startsWith("io.akkord."))
                    .filter(file -> PublicSurface.isReleased(className(file)))
                    .toList();
            api = all.stream().filter(Page::isSelected).toList();
            publicTypes = all.stream()
                    .filter(file -> Page.read(file).text().contains("\npublic "))
                    .map(JavadocTest::className)
                    .toList();
        }
        assertThat(api).isNotEmpty();
    }

    @Test
    void everyPublicTypeAndMemberHasAComment() throws IOException {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        List<String> missing = new ArrayList<>();
        try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
            JavacTask task =
                    (JavacTask) compiler.getTask(null, files, null, null, null, files.getJavaFileObjectsFromPaths(api));
            Trees trees = Trees.instance(task);
            for (CompilationUnitTree unit : task.parse()) {
                unit.getTypeDecls().stream()
                        .flatMap(type -> publicDeclarations(new TreePath(new TreePath(unit), type)))
                        .filter(path -> trees.getDocComment(path) == null)
                        .map(path -> trees.getSourcePositions().getStartPosition(unit, path.getLeaf()))
                        .forEach(position -> missing.add(
                                Path.of(unit.getSourceFile().getName()).getFileName() + ":"
                                        + unit.getLineMap().getLineNumber(position)));
            }
        }
        assertThat(missing).as("declarations without Javadoc").isEmpty();
    }

    @Test
    void everyExampleCompiles(@TempDir Path directory) throws IOException {
        Map<String, String> sources = new HashMap<>();
        for (Path file : api) {
            Page.found(EXAMPLE, Page.read(file).text()).forEach(comment -> {
                String example = comment.replaceAll("(?m)^ *\\* ?", "");
                Snippets snippets = new Snippets();
                snippets.add(imports(example, className(file)) + example, false);
                String packageName = className(file).replaceAll("\\W", "_") + sources.size();
                sources.put(packageName + ".Example", snippets.source(packageName, "Example"));
            });
        }
        Snippets.assertCompile(sources, directory);
    }

    /** Imports the API types that an example names. Of two types with one name, the one nearer to its owner wins. */
    private static String imports(String example, String owner) {
        return Page.found(TYPE_NAME, example)
                .distinct()
                .filter(name -> !name.equals("Example") && !example.contains("." + name + ";"))
                .flatMap(name -> publicTypes.stream()
                        .filter(type -> type.endsWith("." + name))
                        .max(Comparator.comparingInt(
                                type -> Arrays.mismatch(type.toCharArray(), (owner + "!").toCharArray())))
                        .stream())
                .map(type -> "import " + type + ";\n")
                .collect(Collectors.joining());
    }

    /** A method that overrides another inherits its comment. */
    private static Stream<TreePath> publicDeclarations(TreePath path) {
        ModifiersTree modifiers;
        List<? extends Tree> members = List.of();
        if (path.getLeaf() instanceof ClassTree type) {
            modifiers = type.getModifiers();
            members = type.getMembers();
        } else if (path.getLeaf() instanceof MethodTree method) {
            modifiers = method.getModifiers();
        } else if (path.getLeaf() instanceof VariableTree field) {
            modifiers = field.getModifiers();
        } else {
            return Stream.empty();
        }
        boolean isPublic = path.getParentPath().getLeaf().getKind() == Tree.Kind.INTERFACE
                ? !modifiers.getFlags().contains(Modifier.PRIVATE)
                : modifiers.getFlags().contains(Modifier.PUBLIC);
        if (!isPublic || modifiers.getAnnotations().toString().contains("@Override")) {
            return Stream.empty();
        }
        return Stream.concat(
                Stream.of(path), members.stream().flatMap(member -> publicDeclarations(new TreePath(path, member))));
    }

    private static String className(Path file) {
        return file.toString().replace(File.separatorChar, '.').replaceAll("^.*\\.src\\.main\\.java\\.|\\.java$", "");
    }
}
