package io.akkord.samples.architecture;

import com.tngtech.archunit.core.domain.JavaClass;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.constantpool.StringEntry;
import java.lang.classfile.constantpool.Utf8Entry;
import java.net.URI;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds what the main classes use of the internals of Akka and Scala. It reads every type, member and string that a class
 * file names, including the methods that it overrides, and asks {@link LibraryVisibility} about each.
 */
final class AkkaInternals {

    /** The name of a class in a string, such as an argument of {@code Class.forName} or a line of settings. */
    private static final Pattern CLASS_NAME =
            Pattern.compile("(?<![\\w.])(?:akka|scala)(?:\\.[a-z]\\w*)*\\.[A-Z][\\w$]*");

    /** The name that scalac generates for a private member, such as {@code akka$actor$Cell$$state}. */
    private static final Pattern MANGLED_NAME = Pattern.compile("(?:akka|scala)\\$[\\w$]*\\$\\$\\w+");

    /** A class of the libraries in a descriptor or a generic signature. */
    private static final Pattern IN_DESCRIPTOR = Pattern.compile("L((?:akka|scala)/[\\w/$]+)[;<]");

    private static final Set<String> OPENS_MEMBERS = Set.of("setAccessible", "trySetAccessible", "privateLookupIn");

    /** The main classes that inherit members from the libraries. */
    private static final Set<String> HEIRS = Project.CLASSES.stream()
            .filter(type ->
                    type.getAllClassesSelfIsAssignableTo().stream().anyMatch(above -> isLibrary(above.getName())))
            .map(JavaClass::getName)
            .collect(Collectors.toSet());

    private final LibraryVisibility visibility;
    private final Set<String> found = new TreeSet<>();
    private boolean namesLibrary;
    private boolean opensMembers;

    private AkkaInternals(LibraryVisibility visibility) {
        this.visibility = visibility;
    }

    /**
     * Returns lines such as "io.akkord.X uses akka.Y" and "io.akkord.X uses akka.Z#member". A class that names any class
     * of the libraries and also makes private members accessible "uses reflection".
     */
    static Set<String> uses() {
        LibraryVisibility visibility = new LibraryVisibility();
        Set<String> uses = new TreeSet<>();
        for (JavaClass type : Project.CLASSES) {
            AkkaInternals finder = new AkkaInternals(visibility);
            finder.search(read(type.getSource().orElseThrow().getUri()));
            if (finder.namesLibrary && finder.opensMembers) {
                finder.found.add("reflection");
            }
            finder.found.forEach(used -> uses.add(outermost(type.getName()) + " uses " + used));
        }
        return uses;
    }

    private static ClassModel read(URI classFile) {
        try (InputStream in = classFile.toURL().openStream()) {
            return ClassFile.of().parse(in.readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void search(ClassModel file) {
        String own = file.thisClass().asInternalName().replace('/', '.');
        file.methods()
                .forEach(method -> member(
                        own,
                        method.methodName().stringValue(),
                        method.methodType().stringValue()));
        file.fields()
                .forEach(field -> member(
                        own, field.fieldName().stringValue(), field.fieldType().stringValue()));
        for (PoolEntry entry : file.constantPool()) {
            switch (entry) {
                case ClassEntry type -> named(type.asInternalName());
                case Utf8Entry text -> IN_DESCRIPTOR.matcher(text).results().forEach(type -> named(type.group(1)));
                case StringEntry text -> string(text.stringValue());
                case MemberRefEntry used -> {
                    opensMembers |= OPENS_MEMBERS.contains(used.name().stringValue());
                    member(
                            used.owner().asInternalName().replace('/', '.'),
                            used.name().stringValue(),
                            used.type().stringValue());
                }
                default -> {}
            }
        }
    }

    private void named(String internalName) {
        String name = internalName.replace('/', '.');
        if (isLibrary(name)) {
            type(load(name).orElseThrow());
        }
    }

    private void string(String text) {
        MANGLED_NAME.matcher(text).results().forEach(name -> found.add(name.group()));
        CLASS_NAME
                .matcher(text)
                .results()
                .map(MatchResult::group)
                .forEach(name -> load(name).ifPresent(this::type));
    }

    private void type(Class<?> type) {
        namesLibrary = true;
        if (visibility.isInternal(type)) {
            found.add(type.getName());
        }
    }

    private void member(String owner, String name, String descriptor) {
        if (!isLibrary(owner) && !HEIRS.contains(owner)) {
            return;
        }
        Stream.of(load(owner).orElseThrow())
                .flatMap(type -> name.equals("<init>") ? Stream.of(type) : withSupertypes(type))
                .filter(type -> isLibrary(type.getName()))
                .filter(type -> visibility.declares(type, name, descriptor))
                .findFirst()
                .ifPresent(type -> {
                    if (visibility.isInternal(type)) {
                        found.add(type.getName());
                    } else if (visibility.isInternal(type, name, descriptor)) {
                        found.add(type.getName() + "#" + name);
                    }
                });
    }

    private static Stream<Class<?>> withSupertypes(Class<?> type) {
        Stream<Class<?>> above =
                Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()));
        return Stream.concat(Stream.of(type), above.flatMap(AkkaInternals::withSupertypes));
    }

    private static boolean isLibrary(String name) {
        return name.startsWith("akka.") || name.startsWith("scala.");
    }

    private static Optional<Class<?>> load(String name) {
        try {
            return Optional.of(Class.forName(name, false, AkkaInternals.class.getClassLoader()));
        } catch (ClassNotFoundException absent) {
            return Optional.empty();
        }
    }

    private static String outermost(String name) {
        return name.replaceFirst("\\$.*", "");
    }
}
