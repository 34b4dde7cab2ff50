package io.akkord.samples.architecture;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.AttributedElement;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import scala.jdk.javaapi.CollectionConverters;
import scala.reflect.internal.Symbols.Symbol;
import scala.reflect.runtime.JavaMirrors.JavaMirror;
import scala.reflect.runtime.JavaUniverse;

/**
 * Says which classes and members of Akka and Scala are internal. These are the ones in a package named {@code internal}
 * or {@code impl} or in {@code scala.runtime}, those marked {@code InternalApi} or {@code InternalStableApi}, anonymous classes, and whatever is
 * private to a Scala package. The last kind is public in bytecode, so it is read from Scala's signatures.
 */
final class LibraryVisibility {

    private static final Pattern INTERNAL_NAME =
            Pattern.compile("scala\\.runtime\\..*|.*(\\.internal\\.|\\.impl\\.|\\$\\$anon).*");
    private static final Pattern INTERNAL_ANNOTATION = Pattern.compile("Lakka/annotation/Internal(Stable)?Api;");

    @SuppressWarnings("deprecation") // Only this implementation maps Scala's types to Java's.
    private final JavaMirror mirror =
            new JavaUniverse().runtimeMirror(getClass().getClassLoader());

    private final Map<Class<?>, ClassModel> classFiles = new HashMap<>();
    private final Map<Class<?>, Boolean> internalClasses = new HashMap<>();

    boolean isInternal(Class<?> type) {
        return internalClasses.computeIfAbsent(type, this::judge);
    }

    boolean isInternal(Class<?> type, String member, String descriptor) {
        if (annotations(type, member, descriptor).orElseThrow()) {
            return true;
        }
        Symbol declaring = symbol(type);
        List<ClassDesc> parameters = descriptor.startsWith("(")
                ? MethodTypeDesc.ofDescriptor(descriptor).parameterList()
                : List.of();
        // A static method forwards to the companion object.
        return Stream.of(declaring, declaring.companionModule())
                .flatMap(owner ->
                        CollectionConverters.asJava(owner.info().decls().toList()).stream())
                .filter(symbol -> symbol.encodedName().equals(member) && isRestricted(symbol))
                .anyMatch(symbol -> parameters(symbol).equals(parameters));
    }

    boolean declares(Class<?> type, String member, String descriptor) {
        return annotations(type, member, descriptor).isPresent();
    }

    private boolean judge(Class<?> type) {
        if (INTERNAL_NAME.matcher(type.getName()).matches() || isMarked(classFile(type))) {
            return true;
        }
        for (Symbol symbol = symbol(type); !symbol.isPackageClass(); symbol = symbol.owner()) {
            if (isRestricted(symbol) || isMarked(symbol) || isMarked(symbol.sourceModule())) {
                return true;
            }
        }
        return false;
    }

    /** The compiler itself checks access to what is written in Java. */
    private static boolean isRestricted(Symbol symbol) {
        return !symbol.isJavaDefined() && (symbol.hasAccessBoundary() || symbol.isPrivate());
    }

    private Symbol symbol(Class<?> type) {
        Symbol symbol = mirror.classSymbol(type);
        symbol.initialize();
        return symbol;
    }

    private List<ClassDesc> parameters(Symbol member) {
        return CollectionConverters.asJava(member.info().erasure().paramTypes()).stream()
                .map(type -> ClassDesc.ofDescriptor(mirror.typeToJavaClass(type).descriptorString()))
                .toList();
    }

    /** Returns whether the member is marked as internal, or nothing if the class does not declare it. */
    private Optional<Boolean> annotations(Class<?> type, String member, String descriptor) {
        ClassModel file = classFile(type);
        return Stream.concat(
                        file.methods().stream()
                                .filter(method -> method.methodName().equalsString(member)
                                        && method.methodType().equalsString(descriptor))
                                .map(LibraryVisibility::isMarked),
                        file.fields().stream()
                                .filter(field -> field.fieldName().equalsString(member)
                                        && field.fieldType().equalsString(descriptor))
                                .map(LibraryVisibility::isMarked))
                .findFirst();
    }

    private static boolean isMarked(Symbol symbol) {
        return CollectionConverters.asJava(symbol.annotations()).stream()
                .anyMatch(annotation -> annotation.symbol().fullName().startsWith("akka.annotation.Internal"));
    }

    private static boolean isMarked(AttributedElement element) {
        return element.findAttribute(Attributes.runtimeInvisibleAnnotations()).stream()
                .flatMap(all -> all.annotations().stream())
                .anyMatch(each -> INTERNAL_ANNOTATION.matcher(each.className()).matches());
    }

    private ClassModel classFile(Class<?> type) {
        return classFiles.computeIfAbsent(type, LibraryVisibility::read);
    }

    private static ClassModel read(Class<?> type) {
        try (InputStream in = type.getResourceAsStream("/" + type.getName().replace('.', '/') + ".class")) {
            return ClassFile.of().parse(in.readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
