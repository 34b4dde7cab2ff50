package io.akkord.execution.kotlin;

import io.akkord.execution.bytecode.ClassFile.Call;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.MethodModel;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the calls that Kotlin has replaced with the body of an {@code inline} function. The compiler marks each with a local
 * variable, and lists the classes from which it has copied code in the source map of the class (JSR 45).
 *
 * @param calls has a call without a descriptor for each inlined function and each class that may declare it
 * @param declared the names of the class's own inline functions, each of which carries its own mark
 */
public record InlinedFunctions(List<Call> calls, Set<String> declared) {

    private static final String MARKER = "$i$f$";
    private static final Pattern COPIED_CLASS = Pattern.compile("(?m)^\\+ \\d+ .+\\R(.+)$");

    public static InlinedFunctions in(byte[] file) {
        // Reflection would initialize the enums in the annotations of the class.
        if (!new String(file, StandardCharsets.ISO_8859_1).contains("Lkotlin/Metadata;")) {
            return new InlinedFunctions(List.of(), Set.of());
        }
        ClassModel model = ClassFile.of().parse(file);
        List<String> owners = model.findAttribute(Attributes.sourceDebugExtension()).stream()
                .flatMap(map -> COPIED_CLASS
                        .matcher(new String(map.contents(), StandardCharsets.UTF_8))
                        .results())
                .map(found -> found.group(1).replace('/', '.'))
                .distinct()
                .toList();
        List<Call> calls = model.methods().stream()
                .flatMap(method -> inlinedIn(method)
                        .flatMap(
                                name -> owners.stream().map(owner -> new Call(signature(method), owner, name, "", ""))))
                .toList();
        Set<String> declared = model.methods().stream()
                .flatMap(method -> inlinedIn(method).filter(method.methodName()::equalsString))
                .collect(Collectors.toUnmodifiableSet());
        return new InlinedFunctions(calls, declared);
    }

    private static String signature(MethodModel method) {
        return method.methodName().stringValue() + method.methodType().stringValue();
    }

    private static Stream<String> inlinedIn(MethodModel method) {
        return method.code().stream()
                .flatMap(code -> code.findAttributes(Attributes.localVariableTable()).stream())
                .flatMap(table -> table.localVariables().stream())
                .map(variable -> variable.name().stringValue())
                .filter(name -> name.startsWith(MARKER))
                .map(name -> name.substring(MARKER.length()).split("\\\\", 2)[0]);
    }
}
