package io.akkord.samples.released;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import io.akkord.api.Task;
import io.akkord.samples.architecture.Project;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Constructor;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Users can tell the API from internals, by the name of a package and by the Javadoc. */
class InternalsTest {

    @Test
    void packagesBelowTheApiAreApiOrAreNamedInternal() {
        List<String> unmarked = Classes.all()
                .map(JavaClass::getPackageName)
                .distinct()
                .filter(name -> isBelowApi(name) && !PublicSurface.isApiPackage(name))
                .filter(name -> !List.of(name.split("\\.")).contains("internal"))
                .toList();
        assertThat(unmarked)
                .as("a package that is not API needs \"internal\" in its name")
                .isEmpty();
    }

    @Test
    void noSignatureOfTheApiNamesAnInternalType() {
        assertThat(names(PublicSurface.openMembers().filter(member -> !PublicSurface.namesOnlyApi(member))))
                .as("make the member package-private, and reach it as Access describes")
                .containsExactlyInAnyOrder(
                        // These records hold internal parts, and a record cannot hide its constructor or accessors.
                        "Boosting.new",
                        "Boosting.growth",
                        "Boosting.options",
                        "Dataset.new",
                        "Dataset.partitions",
                        "Dataset.splitKey",
                        "Forest.new",
                        "Forest.growth",
                        "Jdbc.new",
                        "Jdbc.database",
                        "RollingFiles.new",
                        "RollingFiles.format",
                        "RollingFiles.partitioning",
                        "Svm.new",
                        "Svm.solver",
                        "TreeModel.new",
                        "TreeModel.objective",
                        "TreeModel.trees",
                        // The tools reach a cluster through this method.
                        "ClusterAccess.admin");
    }

    @Test
    void noCommentOfTheApiSaysThatSomethingIsOnlyForTheRuntime() {
        Pattern excuse = Pattern.compile("public[\\s*]+only|intended[\\s*]+for[\\s*]+(runtime|libraries|use|Akkord)");
        assertThat(PublicSurface.types()
                        .filter(type -> type.getEnclosingClass() == null)
                        .map(type -> type.getName().replace('.', '/') + ".java")
                        .filter(file -> excuse.matcher(source(file)).find()))
                .as("make it package-private, and mark an operation @WorkerCallable")
                .isEmpty();
    }

    @Test
    void nothingIsDeprecated() {
        assertThat(Stream.concat(
                                PublicSurface.types(),
                                PublicSurface.openMembers().map(AnnotatedElement.class::cast))
                        .filter(each -> each.isAnnotationPresent(Deprecated.class)))
                .isEmpty();
    }

    @Test
    void aMethodThatIsNamedLikeAWriteReturnsNoTask() {
        assertThat(names(PublicSurface.openMembers()
                        .filter(member -> member.getName().matches("(save|write|replace)([A-Z].*)?"))
                        .filter(member -> member instanceof Method method
                                && method.getGenericReturnType().getTypeName().contains(Task.class.getName() + "<"))))
                .containsExactlyInAnyOrder(
                        // A program reaches this through tasks().
                        "BagTasks.write",
                        // These are hidden, and stay for code that is stored with graphs.
                        "ImageBag.save",
                        "LargeImages.save",
                        "NumpyFiles.saveStack",
                        "ZarrArrays.save");
    }

    @Test
    void allOptionsStartFromDefault() {
        assertThat(PublicSurface.types()
                        .filter(type -> !type.isInterface() && type.getName().endsWith("Options")))
                .isNotEmpty()
                .allSatisfy(type -> assertThat(type).hasDeclaredFields("DEFAULT"));
    }

    private static List<String> names(Stream<Member> members) {
        return members.map(member -> member.getDeclaringClass().getSimpleName() + "."
                        + (member instanceof Constructor<?> ? "new" : member.getName()))
                .distinct()
                .toList();
    }

    private static String source(String file) {
        try {
            return Files.readString(Project.sourceOf(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Whether the package belongs to a library that users import from, such as {@code io.akkord.table}. */
    private static boolean isBelowApi(String name) {
        String[] parts = name.split("\\.");
        return parts.length > 3 && PublicSurface.isApiPackage("io.akkord." + parts[2]);
    }
}
