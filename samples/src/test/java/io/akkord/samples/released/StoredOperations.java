package io.akkord.samples.released;

import com.tngtech.archunit.core.domain.JavaClass;
import io.akkord.api.Operation;
import io.akkord.core.graph.OperationSpec;
import io.akkord.execution.naming.StableNames;
import io.akkord.stream.internal.plan.Head;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeModel;
import java.lang.classfile.constantpool.MethodHandleEntry;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.invoke.MethodHandleInfo;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Collection;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The operations that the libraries submit, by the names that are stored with graphs: found in their class files. */
final class StoredOperations {

    private static final String OPERATION = "L" + Operation.class.getName().replace('.', '/');
    private static final StableNames NAMES = new StableNames(StoredOperations.class.getClassLoader());

    private StoredOperations() {}

    /** Class, method and signature, and how it is called: a number of {@link MethodHandleInfo}. */
    static Collection<String> lines() {
        TreeSet<String> lines = new TreeSet<>();
        for (JavaClass type : Classes.ofLibraries()) {
            try (InputStream file =
                    type.getSource().orElseThrow().getUri().toURL().openStream()) {
                references(ClassFile.of().parse(file.readAllBytes())).forEach(lines::add);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return lines;
    }

    private static Stream<String> references(ClassModel type) {
        return type.methods().stream()
                .flatMap(method -> method.code().stream())
                .flatMap(CodeModel::elementStream)
                .filter(InvokeDynamicInstruction.class::isInstance)
                .map(InvokeDynamicInstruction.class::cast)
                .filter(site ->
                        site.typeSymbol().returnType().descriptorString().startsWith(OPERATION))
                .map(site -> (MethodHandleEntry)
                        site.invokedynamic().bootstrap().arguments().get(1))
                .map(called -> line(
                        called.reference().owner().asInternalName(),
                        called.reference().name().stringValue(),
                        called.reference().type().stringValue(),
                        called.kind()));
    }

    private static String line(String owner, String method, String descriptor, int kind) {
        StableNames.Method first =
                NAMES.first(new StableNames.Method(owner.replace('/', '.'), method, descriptor, kind));
        return first.className() + "#" + first.name() + first.descriptor() + " " + first.kind();
    }

    /** A line as it stands in a journal of a build with other class files. */
    static OperationSpec stored(String line) {
        int method = line.indexOf('#');
        int signature = line.indexOf('(');
        int kind = line.indexOf(' ');
        return new OperationSpec(
                OperationSpec.Kind.CALL,
                line.substring(0, method),
                line.substring(method + 1, signature),
                line.substring(signature, kind),
                Integer.parseInt(line.substring(kind + 1)),
                new byte[0],
                0xABC,
                false,
                new int[0]);
    }

    /** What the operations take, and operations that are values: both are stored with graphs too. */
    static Collection<String> values(Collection<String> operations) {

        Shapes shapes = new Shapes();
        for (JavaClass each : Classes.ofLibraries()) {
            Class<?> type = each.reflect();
            // Head cannot be sealed, because one of its kinds is in a compat package.
            if (type.isRecord() && (Operation.class.isAssignableFrom(type) || Head.class.isAssignableFrom(type))) {
                shapes.with(type);
            }
            for (Method method : type.getDeclaredMethods()) {
                int kind = Modifier.isStatic(method.getModifiers())
                        ? MethodHandleInfo.REF_invokeStatic
                        : type.isInterface()
                                ? MethodHandleInfo.REF_invokeInterface
                                : MethodHandleInfo.REF_invokeVirtual;
                if (operations.contains(line(
                        type.getName(),
                        method.getName(),
                        MethodType.methodType(method.getReturnType(), method.getParameterTypes())
                                .descriptorString(),
                        kind))) {
                    Arrays.stream(method.getGenericParameterTypes()).forEach(shapes::with);
                }
            }
        }
        return shapes.lines();
    }
}
