package io.akkord.execution.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.Operation;
import io.akkord.api.OperationRefusedException;
import io.akkord.api.Task;
import io.akkord.core.graph.Conventions;
import io.akkord.execution.allow.AllowList;
import io.akkord.execution.log.Logged;
import io.akkord.execution.value.ValueCodec;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CapturedVariablesTest {
    /** What Kotlin's compiler makes of lambdas that capture a variable. */
    private static final String SOURCE = """
            package kotlin.jvm.internal;
            import io.akkord.api.Operation0;
            import java.util.List;
            public class Ref {
              public static final class IntRef { public int element; }
              public static Operation0<Integer> reads(IntRef count) { return () -> count.element; }
              public static Operation0<Integer> assigns(IntRef count) { return () -> ++count.element; }
              public static Operation0<Integer> nests(IntRef count) {
                return () -> { List.of(1).forEach(each -> count.element += each); return 0; };
              }
            }
            """;

    private static ClassLoader loader;

    @BeforeAll
    static void compile(@TempDir Path folder) throws IOException {
        Path source = Files.writeString(folder.resolve("Ref.java"), SOURCE);
        String path = System.getProperty("java.class.path");
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(null, null, null, "-proc:none", "-cp", path, "-d", folder.toString(), source.toString()))
                .isZero();
        loader = new URLClassLoader(new URL[] {folder.toUri().toURL()}, Task.class.getClassLoader());
    }

    private static void encode(String lambda, boolean isLenient) throws ReflectiveOperationException {
        Class<?> holder = loader.loadClass("kotlin.jvm.internal.Ref$IntRef");
        Object function = holder.getDeclaringClass()
                .getMethod(lambda, holder)
                .invoke(null, holder.getConstructor().newInstance());
        new OperationEncoder(new ValueCodec(AllowList.everything(), loader)
                        .forGraph(new Conventions(Optional.empty(), isLenient, true, true, false, false)))
                .operation((Operation) function, Task.Kind.CALL);
    }

    @Test
    void aLambdaMayReadACapturedVariableButNotAssignToIt() throws ReflectiveOperationException {
        encode("reads", false);

        assertThatThrownBy(() -> encode("assigns", false))
                .isInstanceOf(OperationRefusedException.class)
                .hasMessageContaining("assigns to a captured var");
        assertThatThrownBy(() -> encode("nests", false)).hasMessageContaining("assigns to a captured var");
    }

    @Test
    void anOlderGraphOnlyWarnsOfTheAssignment() {
        assertThat(Logged.during(() -> encode("assigns", true)))
                .singleElement()
                .asString()
                .contains("captured var");
    }
}
