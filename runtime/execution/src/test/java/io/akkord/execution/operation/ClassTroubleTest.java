package io.akkord.execution.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.core.graph.OperationSpec;
import io.akkord.execution.allow.AllowList;
import io.akkord.execution.value.ValueCodec;
import java.io.IOException;
import java.lang.invoke.MethodHandleInfo;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Operations on a node that lacks one of the classes that they were compiled with. */
class ClassTroubleTest {

    private static final String BAKERY = """
            package town;
            public class Bakery extends House {
                public static class Burnt extends RuntimeException {}
                public static int loaves(int flour) {
                    return flour / 500;
                }
                public static int bake(int degrees) {
                    if (degrees > 300) {
                        throw new Burnt();
                    }
                    return degrees;
                }
                public static int sell(Customer to) {
                    return 1;
                }
            }
            class House {}
            class Customer {}
            """;

    @TempDir
    Path classes;

    @BeforeEach
    void compile() throws IOException {
        Path source = Files.writeString(classes.resolve("Bakery.java"), BAKERY);
        int result =
                ToolProvider.getSystemJavaCompiler().run(null, null, null, "-d", classes.toString(), source.toString());
        assertThat(result).isZero();
    }

    private Path file(String name) {
        return classes.resolve("town").resolve(name + ".class");
    }

    private Object call(String method, String signature, Object argument) throws Throwable {
        OperationSpec spec = new OperationSpec(
                OperationSpec.Kind.CALL,
                "town.Bakery",
                method,
                signature,
                MethodHandleInfo.REF_invokeStatic,
                new byte[0],
                Fingerprints.NONE,
                false,
                new int[0]);
        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {classes.toUri().toURL()}, null)) {
            AllowList all = AllowList.everything();
            return new OperationResolver(all, loader, new ValueCodec(all, loader))
                    .resolve(spec)
                    .invoke(new Object[] {argument});
        }
    }

    @Test
    void withAllClassesItRuns() throws Throwable {
        assertThat(call("loaves", "(I)I", 1500)).isEqualTo(3);
    }

    @Test
    void aClassThatOnlyAnotherMethodUsesIsNamed() throws IOException {
        Files.delete(file("Bakery$Burnt"));
        assertMissing("loaves", "(I)I", "town.Bakery$Burnt");
    }

    @Test
    void aMissingClassAboveIsNamed() throws IOException {
        Files.delete(file("House"));
        assertMissing("loaves", "(I)I", "town.House");
    }

    @Test
    void aMissingClassOfTheSignatureIsNamed() throws IOException {
        Files.delete(file("Customer"));
        assertMissing("sell", "(Ltown/Customer;)I", "town.Customer");
    }

    @Test
    void theClassItselfIsNamed() throws IOException {
        Files.delete(file("Bakery"));
        assertMissing("loaves", "(I)I", "town.Bakery");
    }

    private void assertMissing(String method, String signature, String missing) {
        assertThatThrownBy(() -> call(method, signature, 1))
                .isInstanceOf(OperationMissingException.class)
                .hasMessage("operation Bakery." + method + " needs class " + missing
                        + ", which is not on this node; put its jar on the class path of every worker"
                        + " (akkord node --classpath)");
    }

    @Test
    void aClassForALaterJavaIsNamedWithBothWaysOut() throws IOException {
        byte[] bytes = Files.readAllBytes(file("Bakery"));
        bytes[7] = 120;
        Files.write(file("Bakery"), bytes);
        assertThatThrownBy(() -> call("loaves", "(I)I", 1))
                .isInstanceOf(OperationMissingException.class)
                .hasMessageContaining("needs class town.Bakery, which cannot be loaded on this node")
                .hasMessageContaining("class file version 120")
                .hasMessageContaining("build it for Java " + Runtime.version().feature());
    }
}
