package io.akkord.spring;

import io.akkord.Akkord;
import io.akkord.api.Outbox;
import io.akkord.api.Session;
import io.akkord.api.internal.view.SessionOutbox;
import io.akkord.cluster.classpath.JacksonVersion;
import io.akkord.cluster.monitor.HealthProbe;
import io.akkord.cluster.node.AkkordNode;
import io.akkord.cluster.node.ClusterClient;
import io.akkord.execution.operation.ProgramClasses;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Role;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.util.ClassUtils;

/**
 * Provides a {@link Session} bean unless the application defines its own, and adds a health indicator if Actuator is
 * present. Methods of singleton beans can be operations, and tasks run only while the application context is running.
 * Spring closes the session after the web server and the beans that use the session have stopped.
 */
@AutoConfiguration
public final class AkkordAutoConfiguration {

    static final String HEALTH_ENABLED = "management.health.akkord.enabled";

    @Bean
    @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
    static SpringBeans akkordBeans(ConfigurableListableBeanFactory factory) {
        return new SpringBeans(factory);
    }

    @Bean
    @Lazy(false)
    TaskLifecycle akkordLifecycle(SpringBeans beans) {
        return new TaskLifecycle(beans);
    }

    /** Never lazy: unfinished graphs go on from the start. */
    @Bean
    @Lazy(false)
    @ConditionalOnMissingBean
    Session akkordSession(
            ConfigurableEnvironment environment,
            ListableBeanFactory factory,
            SpringBeans beans,
            TaskLifecycle lifecycle) {
        JacksonVersion.require();
        Class<?> program = program(factory);
        ProgramClasses.know(program);
        beans.noteExisting();
        SpringSettings settings = new SpringSettings(environment);
        if (settings.mode() == Mode.WORKER) {
            lifecycle.joinBy(() -> AkkordNode.start(settings.ofWorker(), "worker"));
        }
        return InjectedSession.of(ProgramClasses.startWith(beans, () -> open(settings, program)));
    }

    @Bean
    @ConditionalOnMissingBean
    @ConditionalOnClass(name = "org.springframework.jdbc.datasource.ConnectionHolder")
    @ConditionalOnSingleCandidate(Session.class)
    Outbox akkordOutbox(Session session) {
        return new SessionOutbox(session, SpringTransaction::current);
    }

    private static Session open(SpringSettings settings, Class<?> program) {
        return switch (settings.mode()) {
            case INLINE -> Akkord.inline();
            case LOCAL -> AkkordNode.startLocal(settings.config()).sessionOf(program);
            case CLUSTER -> ClusterClient.connect(settings.config(), List.of()).sessionOf(program);
            case WORKER ->
                ClusterClient.connect(settings.ofClientBesideWorker(), List.of())
                        .sessionOf(program);
        };
    }

    private static Class<?> program(ListableBeanFactory beans) {
        return Stream.of(beans.getBeanNamesForAnnotation(SpringBootConfiguration.class))
                .map(beans::getType)
                .filter(Objects::nonNull)
                .<Class<?>>map(ClassUtils::getUserClass)
                .findFirst()
                .orElse(AkkordAutoConfiguration.class);
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(HealthIndicator.class)
    @ConditionalOnProperty(name = HEALTH_ENABLED, matchIfMissing = true)
    static final class HealthInBoot4 {

        @Bean
        @ConditionalOnMissingBean(name = "akkordHealthIndicator")
        HealthIndicator akkordHealthIndicator(List<Session> sessions) {
            HealthProbe probe = HealthProbe.ofCoordinators(sessions, HealthProbe.PATIENCE, Duration.ZERO);
            return () -> probe.trouble()
                    .map(why -> Health.down().withDetail("error", why))
                    .orElseGet(Health::up)
                    .build();
        }
    }

    /** The same types, in the package that they had before. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(org.springframework.boot.actuate.health.HealthIndicator.class)
    @ConditionalOnProperty(name = HEALTH_ENABLED, matchIfMissing = true)
    static final class HealthInBoot3 {

        @Bean
        @ConditionalOnMissingBean(name = "akkordHealthIndicator")
        org.springframework.boot.actuate.health.HealthIndicator akkordHealthIndicator(List<Session> sessions) {
            HealthProbe probe = HealthProbe.ofCoordinators(sessions, HealthProbe.PATIENCE, Duration.ZERO);
            return () -> {
                var health = org.springframework.boot.actuate.health.Health.up();
                probe.trouble().ifPresent(why -> health.down().withDetail("error", why));
                return health.build();
            };
        }
    }
}
