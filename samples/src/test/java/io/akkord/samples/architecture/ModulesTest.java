package io.akkord.samples.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** A module's pom says which other modules it can see. This test says which of them it may use. */
class ModulesTest {

    private static final String JOURNAL = "api core execution journal leveldb postgres maintenance";
    private static final String NODE = JOURNAL + " engine settings node";
    private static final String TOOLS = NODE + " cli";
    private static final String COLLECTIONS = "storage array image bag table stream kafka mqtt learn network";
    private static final String SAMPLES =
            TOOLS + " " + COLLECTIONS + " simulation entry http console testkit storage-testkit";

    /** By the last name of each folder. A module may use only modules that stand above it, so there is no cycle. */
    private static final Map<String, List<String>> MAY_USE = table(
            "api:",
            "core: api",
            "storage: api",
            "execution: api core storage",
            "simulation: api core",
            "storage-hadoop: api storage",
            "storage-testkit:",
            "formats: api storage",
            "database: api",
            "array: api storage",
            "bag: api storage formats",
            "image: api storage array bag",
            "table: api storage formats database array bag",
            "delta: api storage table",
            "iceberg: api storage table",
            "stream: api storage formats database bag table",
            "kafka: api storage formats stream",
            "mqtt: api storage formats stream",
            "learn: api storage formats array image bag table",
            "network: api storage array image bag table learn",
            "journal: api core execution",
            "leveldb: api core execution journal",
            "postgres: api core execution database journal",
            "maintenance: api core execution storage journal leveldb postgres",
            "legacy: storage formats database array bag image table stream learn " + JOURNAL,
            "engine: " + JOURNAL,
            "logging: api",
            "settings: api core execution journal postgres engine",
            "node: engine settings " + JOURNAL,
            "cli: " + NODE,
            "simulate: simulation " + TOOLS,
            "http: " + NODE,
            "entry: " + NODE,
            "spring: entry " + NODE,
            "opentelemetry: api core execution",
            "testkit: " + TOOLS,
            "console: http simulation simulate " + TOOLS,
            "sql: storage table " + TOOLS,
            "jdbc: table " + NODE,
            "predict: storage array image bag table learn sql console " + TOOLS,
            "scaling: " + TOOLS,
            "kubernetes: scaling " + TOOLS,
            "launcher: entry table stream " + TOOLS,
            "examples: " + SAMPLES,
            "benchmarks: examples " + SAMPLES,
            "chaos: examples " + SAMPLES,
            "samples: examples benchmarks chaos " + SAMPLES);

    private static Map<String, List<String>> table(String... lines) {
        Map<String, List<String>> table = new LinkedHashMap<>();
        for (String line : lines) {
            List<String> words = List.of(line.split(":? |:"));
            table.put(words.get(0), words.subList(1, words.size()));
        }
        return table;
    }

    @Test
    void everyModuleIsInTheTable() {
        assertThat(Project.MODULES.stream().map(ModulesTest::name))
                .containsExactlyInAnyOrderElementsOf(MAY_USE.keySet());
    }

    @Test
    void dependenciesPointDownOnly() {
        List<String> below = new ArrayList<>();
        MAY_USE.forEach((module, used) -> {
            assertThat(used).as("what %s may use", module).isSubsetOf(below);
            below.add(module);
        });
    }

    @TestFactory
    Stream<DynamicTest> eachModuleUsesOnlyWhatTheTableAllows() {
        return MAY_USE.keySet().stream()
                .map(module -> DynamicTest.dynamicTest(module, () -> {
                    List<JavaClass> classes = Project.CLASSES.stream()
                            .filter(type -> moduleOf(type).equals(module))
                            .toList();
                    assertThat(classes).as("the classes of %s", module).isNotEmpty();
                    assertThat(classes.stream()
                                    .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
                                    .filter(use -> !mayUse(module, moduleOf(use.getTargetClass())))
                                    .map(Dependency::getDescription))
                            .as("what %s must not use", module)
                            .isEmpty();
                }));
    }

    private static boolean mayUse(String module, String other) {
        return other.isEmpty() || other.equals(module) || MAY_USE.get(module).contains(other);
    }

    private static String moduleOf(JavaClass type) {
        return Project.moduleOf(type).map(ModulesTest::name).orElse("");
    }

    private static String name(String folder) {
        return folder.substring(folder.lastIndexOf('/') + 1);
    }
}
