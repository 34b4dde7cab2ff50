package io.akkord.execution.bytecode;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MethodHashesTest {

    private static final Predicate<String> IS_LAMBDA = name -> name.startsWith("lambda$");

    /** Bodies in which each {@code [[a|b]]} is a real change. */
    private static final List<String> CHANGES = List.of(
            "return a [[<|<=]] b;",
            "return a [[==|!=]] 0;",
            "return o == null ? [[a : b|b : a]];",
            "return [[a - b|b - a]];",
            "return [[1|1L]];",
            "return [[1f|1065353216]];",
            "a [[+|-]]= 3; return a;",
            "return [[a++|++a]];",
            "int x = a, y = b; while (f(x) > 0) { [[int t = x; x = y; y = t;|x = y; y = x;]] } return y;",
            "int last = 0, now = 0; while (now < a) { [[last = now; now = f(now);|now = f(now); last = now;]] } return last;",
            "for (int i = 0; i < a; i++) { if (f(i) > 0) [[break|continue]]; f(b); } return 0;",
            "[[f(a); f(b);|f(b); f(a);]] return 0;",
            "[[f(a);|]] return 0;",
            "return [[\"x\" + a + b|a + \"x\" + b]];",
            "return \"x\" + [[a|(char) a]];",
            "return \"x\" + o + [[65|'A']];",
            "return \"\\1\" + [[a + \"\\2\"|\"\\2\" + a]];",
            "[[String s = \"\" + o; f(a); return s + b;|f(a); return \"\" + o + b;]]",
            "[[String s = String.valueOf(o); f(a); return s + b;|f(a); return String.valueOf(o) + b;]]",
            "[[return \"\" + o + f(a);|int x = f(a); return \"\" + o + x;]]",
            "return [[new StringBuilder((String) o)|new StringBuilder().append((String) o)]].toString();",
            "return new StringBuilder().append([[(char[]) o|(Object) (char[]) o]]).toString();",
            "return o.[[toString|hashCode]]();",
            "return switch ((State) o) { case [[NEW|PAID]] -> 1; default -> 2; };",
            "return switch ((Thread.State) o) { case [[NEW|BLOCKED]] -> 1; default -> 2; };",
            "return switch ((State) o) { case [[NEW -> 1; case PAID|PAID -> 1; case NEW]] -> 2; };",
            "switch (a) { case 1: f(1); [[break;|]] case 2: f(2); } return 0;",
            "return switch ((String) o) { case [[\"Aa\"|\"BB\"]] -> 1; default -> 2; };",
            "[[f(a); try {|try { f(a);]] f(b); } catch (Exception e) { return 1; } return 0;",
            "try { [[a /= b; f(a);|f(a /= b); a = 0;]] f(b); } catch (Exception e) { return a; } return 0;",
            "try { return f(a); } catch ([[Exception|Error]] e) { return 1; }",
            "boolean paid = false; try { [[f(a); paid = true;|paid = true; f(a);]] } finally { if (!paid) f(b); } return 0;",
            "return (java.util.function.IntSupplier) () -> a + [[1|2]];");

    @TempDir
    Path directory;

    /** The class files that another compiler has made of the corpus. */
    private static Map<String, byte[]> corpus(String compiler) throws IOException {
        Map<String, byte[]> files = new HashMap<>();
        try (ZipInputStream zip = new ZipInputStream(MethodHashesTest.class.getResourceAsStream(compiler + ".zip"))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                files.put(entry.getName().replace(".class", ""), zip.readAllBytes());
            }
        }
        return files;
    }

    private Map<String, byte[]> compile(Map<String, String> sources, String... options) throws IOException {
        Path folder = Files.createTempDirectory(directory, "build");
        List<String> arguments = new ArrayList<>(List.of(options));
        arguments.addAll(List.of("-proc:none", "-cp", folder.toString()));
        for (Map.Entry<String, String> source : sources.entrySet()) {
            arguments.add(Files.writeString(folder.resolve(source.getKey() + ".java"), source.getValue())
                    .toString());
        }
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new)))
                .isZero();
        Map<String, byte[]> files = new HashMap<>();
        try (Stream<Path> all = Files.list(folder)) {
            for (Path file : all.toList()) {
                files.put(file.getFileName().toString().replace(".class", ""), Files.readAllBytes(file));
            }
        }
        return files;
    }

    private static MethodHashes portable(Map<String, byte[]> files, String name) throws IOException {
        return MethodHashes.portable(files.get(name), IS_LAMBDA, files::get);
    }

    private static Map<String, List<Long>> hashesOfCorpus(Map<String, byte[]> files) throws IOException {
        MethodHashes hashes = portable(files, "Corpus");
        Map<String, List<Long>> byMethod = new TreeMap<>();
        new ClassFile(files.get("Corpus"))
                .methods().stream()
                        .filter(method -> !method.name().contains("$"))
                        .forEach(method -> byMethod.put(
                                method.name(),
                                List.of(
                                        hashes.own(method.name(), method.descriptor()),
                                        hashes.reached(method.name(), method.descriptor()))));
        return byMethod;
    }

    @ParameterizedTest
    @ValueSource(strings = {"javac-25", "ecj-3.32"})
    void anotherCompilerGivesTheSamePortableHashes(String compiler) throws IOException {
        assertThat(hashesOfCorpus(corpus(compiler))).containsExactlyEntriesOf(hashesOfCorpus(corpus("javac-17")));
    }

    @Test
    void otherOptionsGiveTheSamePortableHashes() throws IOException {
        String source =
                new String(getClass().getResourceAsStream("Corpus.java.txt").readAllBytes(), UTF_8);

        assertThat(hashesOfCorpus(compile(Map.of("Corpus", source), "-g:none", "-XDstringConcat=inline")))
                .containsExactlyEntriesOf(hashesOfCorpus(corpus("javac-17")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"indyWithConstants", "inline"})
    void everyRealChangeChangesThePortableHash(String concatenation) throws IOException {
        List<Map<String, byte[]>> builds = new ArrayList<>();
        for (String version : List.of("$1", "$2")) {
            Map<String, String> sources = new HashMap<>();
            for (int i = 0; i < CHANGES.size(); i++) {
                sources.put(
                        "C" + i,
                        "class C%d { enum State { NEW, PAID } static native int f(int x); static Object m(int a, int b, Object o) { %s } }"
                                .formatted(i, CHANGES.get(i).replaceAll("\\[\\[(.*?)\\|(.*?)]]", version)));
            }
            builds.add(compile(sources, "-XDstringConcat=" + concatenation));
        }

        String descriptor = "(IILjava/lang/Object;)Ljava/lang/Object;";
        for (int i = 0; i < CHANGES.size(); i++) {
            assertThat(portable(builds.get(0), "C" + i).own("m", descriptor))
                    .as(CHANGES.get(i))
                    .isNotEqualTo(portable(builds.get(1), "C" + i).own("m", descriptor));
        }
    }

    @Test
    void theHashesThatJournalsHoldNeverChange() throws IOException {
        Map<String, byte[]> files = corpus("javac-17");

        assertThat(MethodHashes.exact(files.get("Corpus"), IS_LAMBDA).all()).isEqualTo(-7946902663661267001L);
        assertThat(portable(files, "Corpus").all()).isEqualTo(-6124806334714764118L);
    }
}
