package io.akkord.spring;

import java.util.Map;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.SmartClassLoader;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;

/** Contexts with the starter, as Spring Boot 3 has them. */
final class Contexts {
    private Contexts() {}

    static AnnotationConfigApplicationContext of(Map<String, Object> properties) {
        var spring = new AnnotationConfigApplicationContext();
        spring.setEnvironment(environment(properties));
        spring.register(AkkordAutoConfiguration.class);
        spring.setClassLoader(new WithoutBoot4());
        return spring;
    }

    /** Classes that Spring generates are defined beside those of the tests. */
    private static final class WithoutBoot4 extends ClassLoader implements SmartClassLoader {
        WithoutBoot4() {
            super(Contexts.class.getClassLoader());
        }

        @Override
        public ClassLoader getOriginalClassLoader() {
            return getParent();
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (name.startsWith("org.springframework.boot.health.")) {
                throw new ClassNotFoundException(name + " is of Spring Boot 4");
            }
            return super.loadClass(name, resolve);
        }
    }

    static StandardEnvironment environment(Map<String, Object> properties) {
        StandardEnvironment environment = new StandardEnvironment();
        environment.getPropertySources().remove("systemEnvironment");
        environment.getPropertySources().addFirst(new MapPropertySource("test", properties));
        return environment;
    }
}
