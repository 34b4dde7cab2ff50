package io.akkord.actors.jackson;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigException;
import java.io.IOException;
import java.net.URL;
import java.util.Enumeration;
import org.junit.jupiter.api.Test;

class JacksonSourceTest {

    private static final class FailingLoader extends ClassLoader {
        boolean fails;

        FailingLoader() {
            super(JacksonSourceTest.class.getClassLoader());
        }

        @Override
        public Enumeration<URL> getResources(String name) throws IOException {
            if (fails && name.equals("reference.conf")) {
                throw new IOException("Too many open files");
            }
            return super.getResources(name);
        }
    }

    private final FailingLoader loader = new FailingLoader();

    @Test
    void theDefaultsOfALoaderAreReadOnce() {
        new JacksonSource().of(loader);
        loader.fails = true;

        assertThat(new JacksonSource().of(loader).orElseThrow().boundTo(String.class))
                .isEmpty();
    }

    @Test
    void defaultsThatCannotBeReadAreAnErrorUntilTheyCan() {
        loader.fails = true;

        assertThatThrownBy(() -> new JacksonSource().of(loader))
                .isInstanceOf(ConfigException.IO.class)
                .hasMessageContaining("Too many open files");

        loader.fails = false;
        assertThat(new JacksonSource().of(loader)).isPresent();
    }
}
