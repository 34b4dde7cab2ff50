package io.akkord.execution.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.Operation;
import io.akkord.api.OperationRefusedException;
import io.akkord.api.Task;
import io.akkord.api.internal.reference.UnreadableClassError;
import io.akkord.core.graph.CodeFingerprint;
import io.akkord.core.graph.LambdaCandidate;
import io.akkord.core.graph.OperationSpec;
import io.akkord.execution.allow.AllowList;
import io.akkord.execution.task.TaskBodies;
import io.akkord.execution.value.ValueCodec;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.net.MalformedURLException;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.net.URLConnection;
import java.net.URLStreamHandler;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Two builds of a class, as before and after a deploy. */
class FingerprintsTest {

    private static final String SHOP = """
            import io.akkord.api.*;
            public class Shop {
                %s
                public static Operation1<Integer, Object> lambda() {
                    %s
                    return amount -> {
                        try {
                            switch (amount) {
                                case 1: case 2: case 3: return "few" + amount;
                                default: return amount > 1000 ? "many" : fee(amount) + %s;
                            }
                        } catch (ArithmeticException e) {
                            return "never";
                        }
                    };
                }
                public static Operation1<Integer, Object> reference() { return Shop::price; }
                public static Operation1<Integer, Object> record() { return new Tax(7); }
                static final int[] RATES = {%s};
                static Object price(Integer amount) { return fee(amount); }
                static int fee(int amount) { return amount * RATES[0] + %s; }
                record Tax(int rate) implements Operation1<Integer, Object> {
                    public Object apply(Integer amount) { return amount * rate + %s; }
                }
            }
            """;

    private static final List<String> ORIGINAL = List.of("", "", "100_000", "2", "1", "0");

    @TempDir
    Path directory;

    /** While it fails, it cannot open its files, and reports that as the JDK does. */
    private static final class FailingLoader extends URLClassLoader {
        boolean fails;

        FailingLoader(Path classes) throws IOException {
            super(new URL[] {classes.toUri().toURL()}, FingerprintsTest.class.getClassLoader());
        }

        @Override
        protected Class<?> findClass(String name) throws ClassNotFoundException {
            if (fails) {
                throw new ClassNotFoundException(name);
            }
            return super.findClass(name);
        }

        @Override
        public URL findResource(String name) {
            URL found = super.findResource(name);
            try {
                return found == null || !fails
                        ? found
                        : URL.of(URI.create("failing:" + name), new URLStreamHandler() {
                            @Override
                            protected URLConnection openConnection(URL location) throws IOException {

                                throw new FileNotFoundException(name + " (Too many open files)");
                            }
                        });
            } catch (MalformedURLException e) {
                throw new AssertionError(e);
            }
        }
    }

    private record Build(FailingLoader loader, ValueCodec codec, OperationResolver resolver) {

        /** Returns the operation with the kind of fingerprint that a release has stored. */
        OperationSpec spec(String operation, int version) throws ReflectiveOperationException {
            OperationSpec spec = spec(operation);
            Class<?> shop = loader.loadClass("Shop");
            return switch (version) {
                case 2 -> spec.withFingerprint(Fingerprints.of(shop));
                case 3 -> spec.withFingerprint(Fingerprints.ofCode(shop, spec, Fingerprints.Form.EXACT));
                default -> spec;
            };
        }

        OperationSpec spec(String operation) throws ReflectiveOperationException {
            Operation function =
                    (Operation) loader.loadClass("Shop").getMethod(operation).invoke(null);
            return new OperationEncoder(codec).operation(function, Task.Kind.CALL);
        }
    }

    /** @param edits by the place in the source */
    private Build build(Map<Integer, String> edits) throws IOException {
        Path classes = Files.createTempDirectory(directory, "build");
        Object[] places = IntStream.range(0, ORIGINAL.size())
                .mapToObj(place -> edits.getOrDefault(place, ORIGINAL.get(place)))
                .toArray();
        Path source = Files.writeString(classes.resolve("Shop.java"), SHOP.formatted(places));
        Path bank = Files.writeString(classes.resolve("Bank.java"), """
                package example.billing;
                public class Bank {
                    @io.akkord.api.Step("charge") static int charge() { return 1; }
                    public static int pay() { return charge(); }
                }
                """);
        Path library = Files.writeString(classes.resolve("Billing.java"), """
                package org.acme;
                public class Billing {
                    public static int pay() { return prepare(); }
                    private static int prepare() { return send(); }
                    private static int send() { return bill(); }
                    @io.akkord.api.Step("bill") static int bill() { return 1; }
                }
                """);
        String api =
                Task.class.getProtectionDomain().getCodeSource().getLocation().getPath();
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(
                                null,
                                null,
                                null,
                                "-proc:none",
                                "-cp",
                                api,
                                "-d",
                                classes.toString(),
                                source.toString(),
                                bank.toString(),
                                library.toString()))
                .isZero();
        FailingLoader loader = new FailingLoader(classes);
        ValueCodec codec = new ValueCodec(AllowList.everything(), loader);
        return new Build(loader, codec, new OperationResolver(AllowList.everything(), loader, codec));
    }

    /** Moves every line, widens the references to constants, and gives the name of the lambda to another one. */
    private Build withUnrelatedEdits() throws IOException {
        String constants =
                IntStream.range(0, 300).mapToObj(i -> "\"text " + i + "\"").collect(Collectors.joining(",\n"));
        return build(Map.of(
                0,
                "static Object unrelated() { return new String[] {" + constants + "}; }",
                1,
                "if (Boolean.getBoolean(\"never\")) return amount -> \"another lambda\";"));
    }

    @Test
    void unrelatedEditsChangeNothingAndTheRightLambdaRuns() throws Throwable {
        Build before = build(Map.of());
        Build after = withUnrelatedEdits();

        for (String operation : List.of("lambda", "reference", "record")) {
            assertThat(after.resolver().verify(before.spec(operation)))
                    .as(operation)
                    .isEmpty();
        }
        OperationSpec stored = before.spec("lambda");
        assertThat(after.spec("lambda").methodName()).isNotEqualTo(stored.methodName());
        assertThat(after.resolver().resolve(stored).invoke(new Object[] {10})).isEqualTo(100_021);
        assertThat(after.resolver().stableName(stored))
                .isEqualTo(after.resolver().stableName(after.spec("lambda")));
    }

    @ParameterizedTest
    @CsvSource({"2, 100_001, lambda", "3, 3, lambda reference", "4, 2, lambda reference", "5, 1, record"})
    void anEditChangesTheOperationsThatReachIt(int place, String edit, String changed) throws Throwable {
        Build before = build(Map.of());
        Build after = build(Map.of(place, edit));

        for (String operation : List.of("lambda", "reference", "record")) {
            assertThat(after.resolver().verify(before.spec(operation)).isPresent())
                    .as(operation)
                    .isEqualTo(changed.contains(operation));
        }
        assertThat(after.resolver()
                        .stableName(before.spec("lambda"))
                        .equals(after.resolver().stableName(after.spec("lambda"))))
                .as("a lambda is known by its own instructions")
                .isEqualTo(place != 2);
    }

    @Test
    void aLambdaWithTheFingerprintOfItsClassFileIsKnownOnlyWhileThatIsTheSame() throws Throwable {
        Build before = build(Map.of());
        Build after = withUnrelatedEdits();
        OperationSpec stored = before.spec("lambda", 2);

        assertThat(before.resolver().verify(stored)).isEmpty();
        assertThat(before.resolver().stableName(stored))
                .isEqualTo(before.resolver().stableName(before.spec("lambda")));
        assertThatThrownBy(() -> after.resolver().resolve(stored)).isInstanceOf(OperationMissingException.class);
        assertThat(after.resolver().stableName(stored))
                .isNotEqualTo(after.resolver().stableName(after.spec("lambda")));
    }

    @Test
    void anExactFingerprintOfVersionThreeIsStillRecognizedAndNamesTheSameLambda() throws Throwable {
        Build before = build(Map.of());
        Build after = withUnrelatedEdits();
        OperationSpec stored = before.spec("lambda", 3);

        assertThat(CodeFingerprint.isPortable(stored.fingerprint())).isFalse();
        assertThat(CodeFingerprint.isPortable(before.spec("lambda", 4).fingerprint()))
                .isTrue();
        assertThat(after.resolver().verify(stored)).isEmpty();
        assertThat(after.resolver().candidates(stored)).isEmpty();
        assertThat(after.resolver().resolve(stored).invoke(new Object[] {10})).isEqualTo(100_021);
        assertThat(after.resolver().stableName(stored))
                .isEqualTo(after.resolver().stableName(after.spec("lambda")));
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 4})
    void anEditedLambdaOfAnyVersionHasCandidatesAndTheChosenOneRuns(int version) throws Throwable {
        OperationSpec stored = build(Map.of()).spec("lambda", version);
        Build after = build(Map.of(1, "if (Boolean.getBoolean(\"never\")) return amount -> \"another\";", 2, "5"));

        List<LambdaCandidate> candidates = after.resolver().candidates(stored);

        assertThat(candidates).extracting(LambdaCandidate::source).containsExactly("Shop.java:5", "Shop.java:8");
        OperationSpec accepted = stored.withFingerprint(candidates.get(1).fingerprint());
        assertThat(after.resolver().verify(accepted)).isEmpty();
        assertThat(after.resolver().resolve(accepted).invoke(new Object[] {10})).isEqualTo(26);
    }

    @Test
    void anOperationWhoseClassFileCannotBeReadIsNotSubmittedWithoutAFingerprint() throws Throwable {
        Build build = build(Map.of());
        build.loader().loadClass("Shop");
        build.loader().loadClass("Shop$Tax");
        build.loader().fails = true;

        assertThatThrownBy(() -> build.spec("reference"))
                .isInstanceOf(UnreadableClassError.class)
                .hasMessageContainingAll("Shop.class", "Too many open files")
                .matches(error -> ((UnreadableClassError) error).persists());

        build.loader().fails = false;
        assertThat(build.spec("reference").fingerprint())
                .isEqualTo(build(Map.of()).spec("reference").fingerprint());
    }

    /** Returns the bodies of a worker that could not read its class files when it was told of the original operation. */
    private TaskBodies definedDuringAFailure(Build worker) throws Throwable {
        TaskBodies bodies = new TaskBodies(worker.resolver(), worker.codec());
        worker.loader().fails = true;

        assertThat(bodies.define(0, List.of(build(Map.of()).spec("reference")))).containsExactly(0);
        assertThatThrownBy(() -> bodies.body(0)).isInstanceOf(UnreadableClassError.class);

        worker.loader().fails = false;
        return bodies;
    }

    @Test
    void theCallOfAStatefulObjectDoesNotRecordAnUnreadableClassAsItsAnswer() throws Throwable {
        Build worker = build(Map.of());
        OperationSpec call = build(Map.of()).spec("reference");
        OperationSpec method = new OperationSpec(
                OperationSpec.Kind.METHOD,
                call.className(),
                call.methodName(),
                call.signature(),
                call.methodKind(),
                call.captured(),
                0,
                false,
                new int[0]);
        TaskBodies bodies = new TaskBodies(worker.resolver(), worker.codec());
        bodies.define(0, List.of(method));
        worker.loader().fails = true;

        assertThatThrownBy(() -> bodies.body(0).run(new byte[0], new Object[] {1}))
                .isInstanceOf(UnreadableClassError.class);
    }

    @Test
    void aWorkerRunsAnOperationOnceItsClassFileCanBeRead() throws Throwable {
        assertThat(definedDuringAFailure(build(Map.of())).body(0)).isNotNull();
    }

    @Test
    void aPureTaskIsRefusedIfAnotherPackageOfAProgramWithoutADomainCallsAStep() throws Throwable {
        Build build = build(
                Map.of(0, "public static Operation0<Object> order() { return () -> example.billing.Bank.pay(); }"));

        Operation order =
                (Operation) build.loader().loadClass("Shop").getMethod("order").invoke(null);
        OperationSpec spec = build.spec("order");
        assertThatThrownBy(() -> new OperationEncoder(build.codec()).requireNoStepCall(order, spec))
                .hasMessageContaining("calls the step \"charge\" in example.billing.Bank.pay");
    }

    @Test
    void aWorkerDoesNotRunChangedCodeThatItCouldNotCompareAtFirst() throws Throwable {
        TaskBodies bodies = definedDuringAFailure(build(Map.of(4, "2")));

        assertThatThrownBy(() -> bodies.body(0))
                .isInstanceOf(OperationMissingException.class)
                .hasMessageContaining("has changed");
    }

    @Test
    void aPureTaskMayCallAHelperWhoseSuperclassNamesAMissingClass() throws Throwable {
        Build build = build(Map.of(0, """
                static class Extra {}
                static class Base { void use(Extra extra) {} @Step("count") void count(int times) {} }
                static class Helper extends Base { int count() { return 1; } }
                public static Operation0<Object> order() { return () -> new Helper().count(); }"""));
        Files.delete(Path.of(build.loader().getURLs()[0].toURI()).resolve("Shop$Extra.class"));
        Operation order =
                (Operation) build.loader().loadClass("Shop").getMethod("order").invoke(null);
        OperationSpec spec = build.spec("order");

        new OperationEncoder(build.codec()).requireNoStepCall(order, spec);

        assertThat(build.resolver().resolve(spec).invoke(new Object[0])).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Bank::charge", "() -> Bank.charge()"})
    void aStepIsNotTakenForAnOrdinaryMethodBecauseItsClassNamesAMissingClass(String function) throws Throwable {
        Build build = build(Map.of(0, """
                static class Extra {}
                static class Bank {
                    static void use(Extra extra) {}
                    @Step("charge") static Object charge() { return 1; }
                }
                public static Operation0<Object> order() { return %s; }""".formatted(function)));
        Files.delete(Path.of(build.loader().getURLs()[0].toURI()).resolve("Shop$Extra.class"));
        Operation order =
                (Operation) build.loader().loadClass("Shop").getMethod("order").invoke(null);

        assertThatThrownBy(() -> new OperationEncoder(build.codec()).requireNoStepCall(order, build.spec("order")))
                .isInstanceOf(OperationRefusedException.class)
                .hasMessageContainingAll("Shop$Bank.charge", "Shop$Extra");
    }

    @Test
    void aStepIsFoundBehindTheHelpersOfAnotherRootPackage() throws Throwable {
        Build build =
                build(Map.of(0, "public static Operation0<Object> order() { return () -> org.acme.Billing.pay(); }"));
        Operation order =
                (Operation) build.loader().loadClass("Shop").getMethod("order").invoke(null);

        assertThatThrownBy(() -> new OperationEncoder(build.codec()).requireNoStepCall(order, build.spec("order")))
                .isInstanceOf(OperationRefusedException.class)
                .hasMessageContainingAll("step \"bill\"", "Billing.send");
    }

    @Test
    void theClassOfADeletedJarDoesNotCountAsOneWithoutAFile() throws Throwable {
        Path classes = Path.of(build(Map.of()).loader().getURLs()[0].toURI());
        Path jar = directory.resolve("shop.jar");
        try (FileSystem archive = FileSystems.newFileSystem(jar, Map.of("create", true))) {
            Files.copy(classes.resolve("Shop.class"), archive.getPath("Shop.class"));
        }
        try (FailingLoader loader = new FailingLoader(jar)) {
            Class<?> shop = loader.loadClass("Shop");
            Files.delete(jar);

            assertThatThrownBy(() -> Fingerprints.of(shop))
                    .isInstanceOf(UnreadableClassError.class)
                    .hasMessageContaining("shop.jar");
        }
    }

    private Build transfer(String body) throws IOException {
        return build(Map.of(
                0,
                "public static Operation0<Object> transfer() { String from = \"a\"; String to = \"b\"; return () -> "
                        + body + "; }"));
    }

    @Test
    void aSuccessorThatMayUseItsCapturesInAnotherOrderHasANameThatSaysSo() throws Throwable {
        OperationSpec stored = transfer("from + \" pays \" + to").spec("transfer");

        assertThat(transfer("from + \" has paid \" + to").resolver().candidates(stored))
                .extracting(LambdaCandidate::source)
                .containsExactly("Shop.java:3");
        assertThat(transfer("to + \" is paid by \" + from").resolver().candidates(stored))
                .extracting(LambdaCandidate::source)
                .containsExactly("Shop.java:3+captures-may-be-swapped");
    }
}
