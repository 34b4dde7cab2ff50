package io.akkord.cluster.jvm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import java.io.IOException;
import org.junit.jupiter.api.Test;

/** The preloader ignores what it does not find, so only these tests notice a class that was renamed. */
class PreloaderTest {

    @Test
    void everyListedClassExists() throws IOException {
        assertThat(Preloader.classNames())
                .isNotEmpty()
                .filteredOn(name -> getClass().getResource("/" + name.replace('.', '/') + ".class") == null)
                .as("rename or delete these lines of preloaded.txt")
                .isEmpty();
    }

    @Test
    void theTablesCanBeBuilt() {
        assertThatNoException().isThrownBy(Preloader.Tables::build);
    }
}
