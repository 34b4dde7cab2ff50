package io.akkord.execution.kotlin;

import io.akkord.execution.bytecode.ClassFile.Call;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.MethodModel;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the calls that Kotlin has replaced with the body of an {@code inline} function. The compiler marks each with a local
 * variable, and lists the classes from which it has copied code in the source map of the class (JSR 45).
 */
public final class InlinedFunctions {

    private static final String MARKER = "$i$f$";
    private static final Pattern COPIED_CLASS = Pattern.compile("(?m)^\\+ \\d+ .+\\R(.+)$");

    private InlinedFunctions() {}

    /** Returns a call without a descriptor for each inlined function and each class that may declare it. */
    public static List<Call> in(Class<?> type, byte[] file) {
        if (!KotlinClasses.isKotlin(type)) {
            return List.of();
        }
        ClassModel model = ClassFile.of().parse(file);
        List<String> owners = model.findAttribute(Attributes.sourceDebugExtension()).stream()
                .flatMap(map -> COPIED_CLASS
                        .matcher(new String(map.contents(), StandardCharsets.UTF_8))
                        .results())
                .map(found -> found.group(1).replace('/', '.'))
                .distinct()
                .toList();
        return model.methods().stream()
                .flatMap(method -> inlinedIn(method)
                        .flatMap(name -> owners.stream().map(owner -> new Call(signature(method), owner, name, ""))))
                .toList();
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
