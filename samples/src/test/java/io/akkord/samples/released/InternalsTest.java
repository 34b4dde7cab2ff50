package io.akkord.samples.released;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Users can tell the API from internals, by the name of a package and by the Javadoc. */
class InternalsTest {

    @Test
    void packagesBelowTheApiAreApiOrAreNamedInternal() {
        List<String> unmarked = Classes.all()
                .map(JavaClass::getPackageName)
                .distinct()
                .filter(name -> isBelowApi(name) && !PublicSurface.isApiPackage(name))
                .filter(name -> !List.of(name.split("\\.")).contains("internal"))
                .toList();
        assertThat(unmarked)
                .as("a package that is not API needs \"internal\" in its name")
                .isEmpty();
    }

    @Test
    void theJavadocLeavesOutExactlyTheTypesThatAreMarkedInternal() {
        assertThat(PublicSurface.readFromPom("sourceFileExcludes"))
                .as("the list sourceFileExcludes of the Javadoc plugin in the root pom.xml")
                .containsExactlyInAnyOrderElementsOf(PublicSurface.INTERNAL);
    }

    /** Whether the package belongs to a library that users import from, such as {@code io.akkord.table}. */
    private static boolean isBelowApi(String name) {
        String[] parts = name.split("\\.");
        return parts.length > 3 && PublicSurface.isApiPackage("io.akkord." + parts[2]);
    }
}
