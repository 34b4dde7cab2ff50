package io.akkord.opentelemetry;

import io.akkord.api.Session;
import io.opentelemetry.api.OpenTelemetry;
import java.util.Optional;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.AbstractDependsOnBeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;

/** Sends spans to the {@link OpenTelemetry} bean of a Spring Boot application, if it has one. */
@AutoConfiguration
public final class TracingAutoConfiguration {

    private static final String BEAN = "akkordTracing";

    @Bean(BEAN)
    @Lazy(false)
    AutoCloseable akkordTracing(Optional<OpenTelemetry> telemetry) {
        return telemetry.map(Telemetry::use).orElse(() -> {});
    }

    /** A session then opens after the exporters have started, and closes before they flush. */
    @Bean
    static BeanFactoryPostProcessor akkordSessionsDependOnTracing() {
        return new AbstractDependsOnBeanFactoryPostProcessor(Session.class, BEAN) {};
    }
}
