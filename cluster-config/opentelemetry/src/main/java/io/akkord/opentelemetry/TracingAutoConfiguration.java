package io.akkord.opentelemetry;

import java.util.Optional;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import io.akkord.api.Session;
import io.opentelemetry.api.OpenTelemetry;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Bean;
import org.springframework.boot.autoconfigure.AbstractDependsOnBeanFactoryPostProcessor;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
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
