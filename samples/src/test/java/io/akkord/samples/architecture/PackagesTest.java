package io.akkord.samples.architecture;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The packages of all modules form no cycle. */
class PackagesTest {

    /** Users import from these, so that no class can leave them, whatever it uses. */
    private static final Set<String> RELEASED = Set.of("io.akkord.api", "io.akkord.array");

    private static Packages packages;

    @BeforeAll
    static void read() {
        packages = new Packages(RELEASED::contains);
    }

    @Test
    void noneNeedsItselfByWayOfOthers() {
        assertThat(packages.inCircles())
                .as(
                        "packages in circles, each with the uses that lead back to it: move what closes one to where it belongs")
                .isEmpty();
    }

    @Test
    void noneIsSplitOverTwoModules() {
        Map<String, Set<String>> modules = Project.CLASSES.stream()
                .collect(groupingBy(
                        JavaClass::getPackageName,
                        mapping(type -> Project.moduleOf(type).orElseThrow(), toSet())));
        assertThat(modules)
                .allSatisfy((name, holders) -> assertThat(holders).as(name).hasSize(1));
    }
}
