package io.akkord.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.akkord.actors.node.NodeSettings;
import io.akkord.api.ClusterUnavailableException;
import io.akkord.api.GraphStatus;
import io.akkord.api.Results;
import io.akkord.api.Session;
import io.akkord.api.Sharing;
import io.akkord.api.Task;
import io.akkord.cluster.monitor.HealthProbe;
import io.akkord.cluster.settings.LocalPlan;
import io.akkord.cluster.settings.NodePlan;
import io.akkord.cluster.settings.SettingsReader;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.actuate.health.HealthIndicator;
import org.springframework.boot.actuate.health.Status;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/** With Spring Boot 3. The example among the samples is run with 4, and with a web server. */
class StarterTest {

    @TempDir
    private Path directory;

    @Test
    void propertiesAreSettingsHoweverSpringLetsThemBeWritten() {
        StandardEnvironment environment = Contexts.environment(Map.of(
                "akkord.worker.slots",
                2,
                "akkord.worker.leaveTimeout",
                "${patience}",
                "patience",
                "7s",
                "akkord.worker.labels[0]",
                "ssd",
                "akkord.worker.labels[1]",
                "big",
                "akkord.worker.resources.gpu",
                2,
                "akkord.local.resume",
                false,
                "akkord.dispatchers.actors.throughput",
                9));
        environment
                .getPropertySources()
                .addFirst(new SystemEnvironmentPropertySource(
                        "systemEnvironment", Map.of("AKKORD_WORKER_SLOTS", "5", "AKKORD_LOG", "INFO")));

        NodePlan plan = new LocalPlan(new SpringSettings(environment).config()).node();

        NodeSettings.Worker worker = plan.settings().worker();
        assertThat(worker.slots()).isEqualTo(5);
        assertThat(worker.leaveTimeout()).hasSeconds(7);
        assertThat(worker.labels()).containsOnly("ssd", "big");
        assertThat(worker.resources()).isEqualTo(Map.of("gpu", 2));
        assertThat(SettingsReader.localResume(plan.config())).isEqualTo("off");
        assertThat(plan.config().getInt("akkord.dispatchers.actors.throughput")).isEqualTo(9);
    }

    @Test
    void poolsAndTheValuesOfTheSessionComeFromProperties() {
        try (var spring = Contexts.of(Map.of(
                "akkord.directory",
                directory.toString(),
                "akkord.pools.live.reserved-slots",
                0,
                "akkord.pools[olga.k@corp].reservedSlots",
                0,
                "akkord.pools.closed.users[0]",
                "ada",
                "akkord.session.pool",
                "live"))) {
            spring.refresh();
            Session session = spring.getBean(Session.class);
            Task<Integer> work = Task.call(String::length, "four");
            assertThat(Sharing.of(
                            Results.await(session.withPriority(3).submit(work).status())))
                    .isEqualTo(Sharing.NONE.withPool("live").withPriority(3));
            assertThat(session.withPool("olga.k@corp").compute(work)).isEqualTo(4);
            assertThatThrownBy(() -> session.withPool("closed").compute(work)).hasMessageContaining("may not use");
        }
    }

    @Test
    void anAddressMeansAClusterUnlessAModeIsGiven() {
        assertThat(new SpringSettings(Contexts.environment(Map.of())).mode()).isEqualTo(Mode.LOCAL);
        assertThat(new SpringSettings(Contexts.environment(Map.of("akkord.cluster", "127.0.0.1:1"))).mode())
                .isEqualTo(Mode.CLUSTER);
        assertThat(new SpringSettings(
                                Contexts.environment(Map.of("akkord.cluster", "127.0.0.1:1", "akkord.mode", "inline")))
                        .mode())
                .isEqualTo(Mode.INLINE);
    }

    @Test
    void aMisspeltPropertyEndsTheStart() {
        assertThatThrownBy(
                        Contexts.of(Map.of("akkord.worker.slot", 2, "akkord.directory", directory.toString()))::refresh)
                .hasMessageContaining(
                        "akkord.worker.slot (Spring's properties) is not a setting. Maybe you mean akkord.worker.slots");
    }

    @Test
    void anInlineSessionComputesAndIsHealthy() {
        try (var spring = Contexts.of(Map.of("akkord.mode", "inline"))) {
            spring.refresh();
            assertThat(spring.getBean(Session.class).compute(Task.call(String::length, "four")))
                    .isEqualTo(4);
            assertThat(spring.getBean(HealthIndicator.class).health().getStatus())
                    .isEqualTo(Status.UP);
        }
    }

    @Test
    void aSessionOfTheApplicationsOwnIsTheOnlyOneAndIsChecked() {
        try (var spring = Contexts.of(Map.of())) {
            Session own = answering(() -> CompletableFuture.failedFuture(new ClusterUnavailableException("gone")));
            spring.getBeanFactory().registerSingleton("own", own);
            spring.refresh();
            assertThat(spring.getBeanNamesForType(Session.class)).containsOnly("own");
            assertThat(spring.getBean(HealthIndicator.class).health().toString())
                    .contains("DOWN", "gone");
        }
    }

    @Test
    void aSilentClusterIsAskedOnceAndHealthyAgainWhenItAnswers() {
        CompletableFuture<List<GraphStatus>> answer = new CompletableFuture<>();
        AtomicInteger asked = new AtomicInteger();
        HealthProbe probe = HealthProbe.ofCoordinators(
                List.of(answering(() -> {
                    asked.incrementAndGet();
                    return answer;
                })),
                Duration.ZERO,
                Duration.ZERO);
        assertThat(List.of(probe.trouble(), probe.trouble())).allMatch(Optional::isPresent);
        assertThat(asked).hasValue(1);
        answer.complete(List.of());
        assertThat(probe.trouble()).isEmpty();
    }

    @Test
    void editorsAreToldOfSettings() throws IOException {
        JsonNode metadata =
                new ObjectMapper().readTree(new File("target/classes/META-INF/spring-configuration-metadata.json"));
        assertThat(metadata.get("properties"))
                .anySatisfy(property -> assertThat(property.toString())
                        .contains(
                                "akkord.worker.slots", "java.lang.Integer", "tasks that the worker runs concurrently"));
        assertThat(metadata.get("hints").findValuesAsText("value")).contains("inline", "forget");
    }

    private static Session answering(Supplier<CompletionStage<List<GraphStatus>>> graphs) {
        return (Session) Proxy.newProxyInstance(
                Session.class.getClassLoader(),
                new Class<?>[] {Session.class},
                (self, method, arguments) -> graphs.get());
    }
}
