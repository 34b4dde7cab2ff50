package io.akkord.samples.project;

import com.tngtech.archunit.core.domain.AccessTarget.CodeUnitAccessTarget;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.core.importer.Location;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.Executable;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** Compares the methods of Jackson that Akkord calls with those that another version of Jackson has. */
final class JacksonCalls {

    private JacksonCalls() {}

    /** The calls that would fail to link with the Jackson of this class loader. */
    static List<String> missingIn(ClassLoader jackson) {
        return new ClassFileImporter()
                        .withImportOption(new ImportOption.DoNotIncludeTests())
                        .withImportOption(JacksonCalls::namesJackson)
                        .importPackages("io.akkord")
                        .stream()
                        .flatMap(ours -> ours.getCodeUnitAccessesFromSelf().stream())
                        .filter(call -> call.getTargetOwner().getName().startsWith("com.fasterxml."))
                        .filter(call -> !exists(call.getTarget(), jackson))
                        .map(call -> call.getOriginOwner().getSimpleName() + " calls "
                                + call.getTargetOwner().getSimpleName() + "." + call.getName())
                        .distinct()
                        .toList();
    }

    /** Importing all other classes too would take many seconds. */
    private static boolean namesJackson(Location file) {
        try (InputStream bytes = file.asURI().toURL().openStream()) {
            return new String(bytes.readAllBytes(), StandardCharsets.ISO_8859_1).contains("com/fasterxml/");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean exists(CodeUnitAccessTarget target, ClassLoader jackson) {
        List<String> parameters =
                target.getRawParameterTypes().stream().map(JavaClass::getName).toList();
        try {
            Class<?> owner = Class.forName(target.getOwner().getName(), false, jackson);
            Stream<Executable> candidates = target.getName().equals("<init>")
                    ? Stream.of(owner.getDeclaredConstructors())
                    : methods(owner).filter(method -> method.getName().equals(target.getName()));
            return candidates.anyMatch(each -> Arrays.stream(each.getParameterTypes())
                    .map(Class::getName)
                    .toList()
                    .equals(parameters));
        } catch (ClassNotFoundException absent) {
            return false;
        }
    }

    private static Stream<Executable> methods(Class<?> owner) {
        return Stream.concat(
                Stream.of(owner.getMethods()),
                Stream.<Class<?>>iterate(owner, type -> type != null, Class::getSuperclass)
                        .flatMap(type -> Stream.of(type.getDeclaredMethods())));
    }
}
