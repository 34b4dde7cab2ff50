package io.akkord.execution.operation;

import io.akkord.execution.bytecode.ClassFile;
import java.io.IOException;
import java.lang.invoke.SerializedLambda;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** Finds assignments to a captured {@code var}. Kotlin keeps such a variable in a holder, of which a task gets a copy. */
final class CapturedVariables {
    private static final String HOLDER = "kotlin.jvm.internal.Ref$";

    /** For each method, the classes of the holders that it assigns to. */
    private static final ClassValue<Map<String, Set<String>>> ASSIGNED = new ClassValue<>() {
        @Override
        protected Map<String, Set<String>> computeValue(Class<?> type) {
            return new ConcurrentHashMap<>();
        }
    };

    private CapturedVariables() {}

    /** @param function the class of the lambda's object */
    static boolean areAssigned(Class<?> function, SerializedLambda lambda) {
        for (int i = 0; i < lambda.getCapturedArgCount(); i++) {
            Object captured = lambda.getCapturedArg(i);
            if (captured != null
                    && captured.getClass().getName().startsWith(HOLDER)
                    && assignedBy(function, lambda).contains(captured.getClass().getName())) {
                return true;
            }
        }
        return false;
    }

    private static Set<String> assignedBy(Class<?> function, SerializedLambda lambda) {
        return ASSIGNED.get(function).computeIfAbsent(lambda.getImplMethodName(), method -> {
            String owner = lambda.getImplClass().replace('/', '.');
            try {
                return assignedBy(ClassFile.of(function.getClassLoader(), owner), owner, method);
            } catch (IOException noClassFile) {
                return Set.of();
            }
        });
    }

    /** Follows the nested lambdas and local functions, whose generated names contain a dollar sign. */
    private static Set<String> assignedBy(ClassFile file, String owner, String method) {
        Set<String> reached = new HashSet<>(Set.of(method));
        for (int before = 0; before < reached.size(); ) {
            before = reached.size();
            file.uses(reached::contains).stream()
                    .filter(use ->
                            use.kind() == ClassFile.Kind.CALL && use.owner().equals(owner))
                    .map(ClassFile.Use::name)
                    .filter(name -> name.contains("$"))
                    .forEach(reached::add);
        }
        return file.uses(reached::contains).stream()
                .filter(use -> use.kind() == ClassFile.Kind.WRITE && use.owner().startsWith(HOLDER))
                .map(ClassFile.Use::owner)
                .collect(Collectors.toUnmodifiableSet());
    }
}
