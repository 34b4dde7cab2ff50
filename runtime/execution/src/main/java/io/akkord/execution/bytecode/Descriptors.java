package io.akkord.execution.bytecode;

import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.List;

/** Reads the descriptors of fields and methods (JVM specification, section 4.3). */
public final class Descriptors {

    private Descriptors() {}

    public static List<String> arguments(String method) {
        return MethodTypeDesc.ofDescriptor(method).parameterList().stream()
                .map(ClassDesc::descriptorString)
                .toList();
    }

    static int argumentWords(String method) {
        return arguments(method).stream().mapToInt(Descriptors::words).sum();
    }

    static int resultWords(String method) {
        return words(method.substring(method.lastIndexOf(')') + 1));
    }

    /** How many words of the stack a value of this type takes. */
    static int words(String type) {
        return switch (type) {
            case "V" -> 0;
            case "J", "D" -> 2;
            default -> 1;
        };
    }
}
