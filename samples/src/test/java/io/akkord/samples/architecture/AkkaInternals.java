package io.akkord.samples.architecture;

import com.tngtech.archunit.core.domain.JavaClass;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.commons.ClassRemapper;
import org.objectweb.asm.commons.Remapper;

/**
 * Finds what the main classes use of the internals of Akka and Scala. It reads every type, member and string that a class
 * file names, including the methods that it overrides, and asks {@link LibraryVisibility} about each.
 */
final class AkkaInternals extends Remapper {

    /** The name of a class in a string, such as an argument of {@code Class.forName} or a line of settings. */
    private static final Pattern CLASS_NAME =
            Pattern.compile("(?<![\\w.])(?:akka|scala)(?:\\.[a-z]\\w*)*\\.[A-Z][\\w$]*");

    /** The name that scalac generates for a private member, such as {@code akka$actor$Cell$$state}. */
    private static final Pattern MANGLED_NAME = Pattern.compile("(?:akka|scala)\\$[\\w$]*\\$\\$\\w+");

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
            read(type.getSource().orElseThrow().getUri()).accept(new ClassRemapper(new ClassWriter(0), finder), 0);
            if (finder.namesLibrary && finder.opensMembers) {
                finder.found.add("reflection");
            }
            finder.found.forEach(used -> uses.add(outermost(type.getName()) + " uses " + used));
        }
        return uses;
    }

    private static ClassReader read(URI classFile) {
        try (InputStream in = classFile.toURL().openStream()) {
            return new ClassReader(in);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public String map(String internalName) {
        String name = internalName.replace('/', '.');
        if (isLibrary(name)) {
            type(load(name).orElseThrow());
        }
        return internalName;
    }

    /** Is called for the methods that a class declares as well as for those that it calls. */
    @Override
    public String mapMethodName(String owner, String name, String descriptor) {
        opensMembers |= OPENS_MEMBERS.contains(name);
        return member(owner.replace('/', '.'), name, descriptor);
    }

    @Override
    public String mapFieldName(String owner, String name, String descriptor) {
        return member(owner.replace('/', '.'), name, descriptor);
    }

    @Override
    public Object mapValue(Object constant) {
        if (constant instanceof String text) {
            MANGLED_NAME.matcher(text).results().forEach(name -> found.add(name.group()));
            CLASS_NAME
                    .matcher(text)
                    .results()
                    .map(MatchResult::group)
                    .forEach(name -> load(name).ifPresent(this::type));
        }
        return super.mapValue(constant);
    }

    private void type(Class<?> type) {
        namesLibrary = true;
        if (visibility.isInternal(type)) {
            found.add(type.getName());
        }
    }

    private String member(String owner, String name, String descriptor) {
        if (!isLibrary(owner) && !HEIRS.contains(owner)) {
            return name;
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
        return name;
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
