package io.akkord.spring;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.akkord.api.GraphFilter;
import io.akkord.api.GraphHandle;
import io.akkord.api.GraphStatus;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.cluster.node.AkkordNode;
import io.akkord.cluster.settings.ConfigLayers;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;

/** Tasks run only while the context is up. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ContextLifecycleTest {
    @TempDir
    private Path directory;

    /** A bean that holds a resource. */
    static class Mailer implements InitializingBean, DisposableBean {
        static volatile Mailer current;

        final CountDownLatch begun = new CountDownLatch(2);
        final CountDownLatch released = new CountDownLatch(1);
        volatile boolean open;

        @Override
        public void afterPropertiesSet() {
            open = true;
            current = this;
        }

        @Override
        public void destroy() {
            open = false;
        }

        String send(String text) {
            if (!open) {
                throw new IllegalStateException("the pool is closed");
            }
            return "sent " + text;
        }

        String sendSlowly(String text) throws InterruptedException {
            begun.countDown();
            released.await();
            return send(text);
        }

        String sendIgnoringInterrupts(String text) {
            try {
                return sendSlowly(text);
            } catch (InterruptedException e) {
                return "half of " + text;
            }
        }
    }

    /** Computes while the context starts, and while it closes. */
    record Impatient(Session akkord, List<Integer> results) implements InitializingBean, DisposableBean {
        @Override
        public void afterPropertiesSet() {
            results.add(akkord.compute(Task.call(String::length, "start")));
        }

        @Override
        public void destroy() {
            results.add(akkord.compute(Task.call(String::length, "stop")));
        }
    }

    static String sendByStaticField(String text) {
        return Mailer.current.send(text);
    }

    private AnnotationConfigApplicationContext local() {
        return Contexts.of(Map.of(
                "akkord.directory",
                directory.toString(),
                "akkord.worker.slots",
                2,
                "akkord.worker.leave-timeout",
                "100ms"));
    }

    private static void awaitStatus(Session akkord, String graph, Predicate<GraphStatus> condition) {
        while (!condition.test(akkord.graphs(GraphFilter.ALL).toCompletableFuture().join().stream()
                .filter(status -> status.id().value().equals(graph))
                .findFirst()
                .orElseThrow())) {
            Thread.yield();
        }
    }

    @Test
    void stepsOutlastAShutdownAndAMissingBeanAndWaitForTheNextStart() throws InterruptedException {
        List<Integer> results = new CopyOnWriteArrayList<>();
        try (var first = local()) {
            first.registerBean("mailer", Mailer.class);
            first.registerBean(Impatient.class, () -> new Impatient(first.getBean(Session.class), results));
            first.refresh();
            Session akkord = first.getBean(Session.class);
            Mailer mailer = first.getBean(Mailer.class);
            akkord.submit(
                    "invoice", Task.call(mailer::sendSlowly, "the invoice").effect());
            akkord.submit(
                    "letter",
                    Task.call(mailer::sendIgnoringInterrupts, "the letter").effect());
            mailer.begun.await();
        }
        assertThat(results).containsExactly(5, 4);

        try (var withoutMailer = local()) {
            withoutMailer.refresh();
            Session akkord = withoutMailer.getBean(Session.class);
            awaitStatus(akkord, "invoice", status -> status.toString().contains("the bean or instance \"mailer\""));

            withoutMailer.stop();
            CompletableFuture.runAsync(() -> akkord.submit(
                            "reminder",
                            Task.call(ContextLifecycleTest::sendByStaticField, "the reminder")
                                    .effect()))
                    .join();
        }

        try (var third = local()) {
            third.registerBean("mailer", Mailer.class, () -> {
                // The bean is late: the reminder is at the worker before it exists.
                awaitStatus(third.getBean(Session.class), "reminder", status -> status.dispatched() > 0);
                third.getBean(Session.class).compute(Task.call(String::length, "warm"));
                Mailer mailer = new Mailer();
                mailer.released.countDown();
                return mailer;
            });
            third.refresh();
            Session akkord = third.getBean(Session.class);

            assertThat(Stream.of("invoice", "letter", "reminder")
                            .map(name -> akkord.attach(name, String.class).await()))
                    .containsExactly("sent the invoice", "sent the letter", "sent the reminder");

            third.stop();
            GraphHandle<String> paused = CompletableFuture.supplyAsync(() -> akkord.submit(
                            "paused",
                            Task.call(ContextLifecycleTest::sendByStaticField, "it")
                                    .effect()))
                    .join();
            third.start();
            assertThat(paused.await()).isEqualTo("sent it");
        }
    }

    @Test
    void inAClusterTheStepsOfBeansGoToTheApplicationThatIsAWorker() {
        Config settings = ConfigFactory.parseMap(Map.of(
                        "akkord.directory", directory.toString(), "akkord.port", 0, "akkord.allow", List.of("*")))
                .withFallback(ConfigFactory.load());
        try (AkkordNode withoutBeans =
                        AkkordNode.start(ConfigLayers.withProfiles(settings, List.of("coordinator", "worker")));
                var spring = Contexts.of(Map.of(
                        "akkord.mode",
                        "worker",
                        "akkord.cluster",
                        withoutBeans.address().toString(),
                        "akkord.allow",
                        "*",
                        "akkord.directory",
                        directory.toString()))) {
            spring.registerBean("mailer", Mailer.class);
            spring.refresh();
            Mailer mailer = spring.getBean(Mailer.class);

            assertThat(spring.getBean(Session.class)
                            .compute(IntStream.range(0, 20)
                                    .mapToObj(number ->
                                            Task.call(mailer::send, "letter").effect())
                                    .toList()))
                    .hasSize(20)
                    .containsOnly("sent letter");
        }
    }
}
