package io.akkord;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.typesafe.config.ConfigFactory;
import io.akkord.api.GraphFilter;
import io.akkord.api.GraphHandle;
import io.akkord.api.GraphId;
import io.akkord.api.Results;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.cluster.cli.CommandRun;
import io.akkord.cluster.node.AkkordNode;
import io.akkord.cluster.node.ClusterClient;
import io.akkord.execution.checkpoint.StoreLocation;
import io.akkord.execution.code.ProgramFiles;
import io.akkord.persistence.manage.UnusedCode;
import io.akkord.persistence.replay.GraphJournal;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** A node starts with one version of a service after another. [[a|b]] is a in the first version and b in the second. */
@Timeout(300)
class DeploysTest {

    private static final String SOURCE = """
            import io.akkord.api.*;
            import java.util.*;
            record Order(String item[[|, String coupon]]) {}
            record Payment([[String|int]] amount) {}
            class Declined extends RuntimeException {
              final int code; [[|String reason;]]
              Declined(int code) { super("declined"); this.code = code; }
            }
            class Steps {
              static List<String> ledger;
              static Order charge(Order order) { ledger.add(order.item()); return order; }
              static int decline() { throw new Declined(51); }
              static String saga(Order order) {
                Session own = Session.current();
                Order charged = own.compute(Task.call(Steps::charge, order).effect());
                int code = 0;
                try { own.compute(Task.call(Steps::decline).effect()); } catch (TaskFailedException e) { code = ((Declined) e.getCause()).code; }
                own.compute(Task.awaiting("go", Boolean.class));
                return charged + " " + code;
              }
              @Workflow("forward") static String forward(Order order, boolean isOwn) {
                Session own = Session.current();
                own.compute(Task.awaiting("go", Boolean.class));
                own.compute(Task.call(Steps::charge, isOwn ? new Order("own"[[|, "sale"]]) : order).effect());
                own.compute(Task.awaiting("end", Boolean.class));
                return "" + order;
              }
              static String book(Payment payment, boolean go) { return "booked " + payment; }
              static String edited(boolean go) { return [["old"|"new"]]; }
            }
            class Shop { [[|} class Store {]] @Step("pay") static void [[pay|collect]](String item) { Steps.ledger.add([["pay "|"collect "]] + item); }
            @Workflow("shop") static String [[sell|serve]](String item) { [[|System.out.flush();]]
                Session.current().compute(Task.run([[Shop::pay|Store::collect]], item)); Session.current().compute(Task.awaiting("go", Boolean.class));
                Session.current().compute(Task.run([[Shop::pay|Store::collect]], "tip")); return [["sold"|"served"]]; } }
            public class Deployed implements java.util.function.BiFunction<Session, String, Object> {
              public Deployed(List<String> ledger) { Steps.ledger = ledger; }
              public Object apply(Session akkord, String name) {
                Task<Boolean> go = Task.awaiting("go", Boolean.class);
                return switch (name) {
                  case "saga" -> akkord.submit(name, Task.call(Steps::saga, new Order("tea"[[|, null]])).impure());
                  case "forwarded" -> akkord.submit(name, Task.call(Steps::forward, new Order("pie"[[|, "sale"]]), false));
                  case "own" -> akkord.submit(name, Task.call(Steps::forward, new Order("pie"[[|, "sale"]]), true));
                  case "declared" -> akkord.submit(name, Task.call([[Shop::sell|Store::serve]], "cake")); case "plain" -> akkord.submit(name, Task.call(Plain::order));
                        case "retyped" -> akkord.submit(name, Task.combine(Steps::book, Task.literal(new Payment([["5"|5]])), go));
                  case "lambda", "fixed-1", "fixed-2" -> akkord.submit(name, go.map(yes -> [["old"|"new"]]));
                  case "report" -> akkord.schedule(name, Schedule.every("* * * * * *"), due -> due.map(time -> [["old"|"new"]]));
                  case "recovered" -> akkord.submit(name, go.map(Refusal::raise).recover(Declined.class, [[Fallback::of|null]]));
                  default -> akkord.submit(name, go.map(Steps::edited));
                };
              }
            }
            class Plain {
              @Step("mail") static void mail() { Steps.ledger.add("mail"); }
              @Workflow("plain") static String order() {
                [[|mail();]] Session.current().compute(Task.awaiting("go", Boolean.class)); return "done"; }
            }
            class Refusal { static String raise(boolean go) { throw new Declined(5); } }
            [[class Fallback { static Task<String> of(Declined declined) { return Task.literal("recovered"); } }|]]
            """;

    private static final String SENDER = """
            import io.akkord.api.*;
            public class Sender implements java.util.function.BiConsumer<String, String> {
              static String then(String before, boolean go) { return before + [[", once "|", then "]] + Steps.edited(go); }
              public void accept(String cluster, String what) {
                try (Session akkord = io.akkord.Akkord.connect(cluster)) {
                  Task<String> before = Task.call(Steps::edited, true).checkpointed().withKey("before");
                  if (what.equals("submit")) akkord.submit("sent", Task.combine(Sender::then, before, Task.awaiting("go", Boolean.class)).map(text -> text + [["?"|"!"]]));
                  else Results.await(akkord.attach("sent").replaceCode("ada"));
                }
              }
            }
            """;

    @TempDir
    Path directory;

    private final List<String> ledger = new CopyOnWriteArrayList<>();

    private record Service(AkkordNode node, BiFunction<Session, String, Object> program) {
        GraphHandle<?> submit(String name) {
            return (GraphHandle<?>) program.apply(node.akkord(), name);
        }

        GraphHandle<String> graph(String name) {
            return node.akkord().attach(name, String.class);
        }

        GraphHandle<String> go(String name) {
            node.akkord().signal(name, "go", true);
            return graph(name);
        }

        /** A run of the schedule that waits for the code of the other version. */
        GraphId awaitStaleRun() {
            while (true) {
                for (var run : Results.await(node.akkord().graphs(GraphFilter.ALL.withPrefix("report.")))) {
                    if (run.message().orElse("").contains("No operation of the graph has run yet")) {
                        return run.id();
                    }
                }
                node.akkord().compute(Task.after(Duration.ofMillis(100)));
            }
        }
    }

    @Test
    void anOpenWorkflowWaitsWhileItsCodeCallsAStepAsAnOrdinaryMethod() throws Exception {
        ClassLoader first = compile(1);
        run(first, "wait", service -> Statuses.awaitMessage(service.submit("plain"), "go"));
        run(
                compile(2),
                "wait",
                service -> assertThat(Statuses.awaitMessage(service.go("plain"), "corrected code"))
                        .contains("calls the step \"mail\" as an ordinary method"));
        run(first, "wait", service -> assertThat(service.graph("plain").await()).isEqualTo("done"));

        assertThat(ledger).isEmpty();
    }

    @Test
    void noWorkflowIsStrandedByADeploy() throws Exception {
        ClassLoader first = compile(1);
        ClassLoader second = compile(2);
        run(first, "wait", service -> {
            List.of(
                            "saga",
                            "declared",
                            "retyped",
                            "lambda",
                            "fixed-1",
                            "fixed-2",
                            "order-1",
                            "order-2",
                            "later",
                            "recovered")
                    .forEach(name -> Statuses.awaitMessage(service.submit(name), "go"));
            service.submit("report");
        });
        run(second, "wait", service -> {
            service.submit("saga");
            assertThat(service.go("saga").await()).isEqualTo("Order[item=tea, coupon=null] 51");
            service.submit("declared");
            assertThat(service.go("declared").await()).isEqualTo("served");
            assertThat(ledger).containsExactly("tea", "pay cake", "collect tip");

            assertThat(Statuses.awaitMessage(service.go("retyped"), "cannot be decoded"))
                    .contains("\"amount\" of Payment");
            assertThat(Statuses.awaitMessage(service.go("recovered"), "cannot run on"))
                    .contains("Fallback.of");
            assertThat(Statuses.awaitMessage(service.go("lambda"), "has changed"))
                    .contains("is a lambda")
                    .doesNotContain("--accept-changed");

            Map.Entry<String, String> successor = advisedSuccessor(service.go("fixed-1"));
            assertThat(successor.getValue()).isEqualTo("Deployed.java:45");
            assertThatThrownBy(() -> Results.await(service.graph("fixed-1")
                            .acceptChanged(Map.of(successor.getKey(), "Deployed.java:1"), "ada")))
                    .hasMessageContaining("Deployed.java:1 is not a possible successor");
            assertThat(CommandRun.of(
                                    ClusterClient::connect,
                                    "resume",
                                    "--prefix",
                                    "fixed-",
                                    "--successor",
                                    successor.toString(),
                                    "--json",
                                    "--cluster",
                                    service.node().address().toString())
                            .out())
                    .contains("\"accepted\":[\"fixed-1\",\"fixed-2\"]");
            assertThat(List.of(
                            service.graph("fixed-1").await(),
                            service.go("fixed-2").await()))
                    .containsOnly("new");

            // One of them has met the change, and the other still waits for its signal.
            Statuses.awaitMessage(service.go("order-1"), "--accept-changed");
            CommandRun resume = CommandRun.of(
                    ClusterClient::connect,
                    "resume",
                    "--prefix",
                    "order-",
                    "--accept-changed",
                    "--json",
                    "--cluster",
                    service.node().address().toString());
            assertThat(resume.out()).contains("\"accepted\":[\"order-1\",\"order-2\"]");
            assertThat(List.of(
                            service.graph("order-1").await(),
                            service.go("order-2").await()))
                    .containsOnly("new");

            GraphId stale = service.awaitStaleRun();
            service.submit("report");
            assertThat(service.graph(stale.value()).await()).isEqualTo("new");
            service.node().akkord().delete(new GraphId("report"));
        });
        run(second, "accept", service -> assertThat(service.go("later").await()).isEqualTo("new"));
        run(first, "wait", service -> {
            assertThat(service.graph("retyped").await()).isEqualTo("booked Payment[amount=5]");
            assertThat(service.graph("lambda").await()).isEqualTo("old");
            assertThat(service.graph("recovered").await()).isEqualTo("recovered");
        });
    }

    @Test
    void aReplayAcceptsAComponentThatOldCodeHasDroppedFromItsArgumentsButNoneThatNewCodeAdds() throws Exception {
        ClassLoader first = compile(1);
        ClassLoader second = compile(2);
        run(second, "accept", service -> Statuses.awaitMessage(service.submit("forwarded"), "\"go\""));
        run(first, "accept", service -> {
            service.submit("own");
            List.of("forwarded", "own").forEach(name -> Statuses.awaitMessage(service.go(name), "\"end\""));
        });
        run(second, "accept", service -> {
            List.of("forwarded", "own").forEach(name -> service.node().akkord().signal(name, "end", true));

            assertThat(Results.await(service.graph("forwarded")
                            .result()
                            .toCompletableFuture()
                            .orTimeout(60, TimeUnit.SECONDS)))
                    .isEqualTo("Order[item=pie, coupon=sale]");
            assertThat(Statuses.awaitMessage(service.graph("own"), "has diverged"))
                    .contains("Steps.charge");
        });
        assertThat(ledger).containsExactlyInAnyOrder("pie", "own");
    }

    private AkkordNode startForSentCode() {
        return AkkordNode.start(ConfigFactory.parseMap(
                        Map.of("akkord.directory", directory.resolve("data").toString()))
                .withFallback(ConfigFactory.load()));
    }

    @SuppressWarnings("unchecked") // the source says so
    private static void send(AkkordNode node, ClassLoader version, String what) throws ReflectiveOperationException {
        ((BiConsumer<String, String>)
                        version.loadClass("Sender").getConstructor().newInstance())
                .accept(node.address().toString(), what);
    }

    @Test
    void codeIsPrunedOnlyIfNeitherAGraphNorAProgramHasUsedItSinceItWasMarked() throws Exception {
        Duration day = Duration.ofDays(1);
        Path data = directory.resolve("data");
        UnusedCode code = new UnusedCode(StoreLocation.of(data.resolve("checkpoints")), Optional.empty());
        ClassLoader first = compile(1);
        ClassLoader second = compile(2);
        try (AkkordNode node = startForSentCode()) {
            Supplier<GraphJournal> journal =
                    () -> GraphJournal.of(node.access().admin().journal());
            send(node, first, "submit");
            send(node, second, "replace");
            List<String> former = code.prune(journal, day, 0, false).marked();
            assertThat(former).isNotEmpty();
            assertThat(code.prune(journal, day, day.toMillis() - 1, false).deleted())
                    .isEmpty();

            send(node, first, "replace");
            send(node, second, "replace");
            assertThat(code.prune(journal, day, day.toMillis(), false).deleted())
                    .isEmpty();

            CommandRun run = CommandRun.of(
                    ClusterClient::connect,
                    "journal",
                    "prune-code",
                    "--directory",
                    data.toString(),
                    "--cluster",
                    node.address().toString());
            assertThat(run.out().lines()).as(run.err()).containsExactlyInAnyOrderElementsOf(former);
            assertThat(code.prune(journal, day, 0, true).marked()).isEmpty();
            assertThat(data.resolve("checkpoints").resolve(".unused-code")).isEmptyDirectory();

            send(node, first, "replace");
            node.akkord().signal("sent", "go", true);
            assertThat(node.akkord().attach("sent", String.class).await()).isEqualTo("old, once old?");
        }
    }

    @Test
    void aGraphKeepsItsSentCodeAndRefusesOtherCodeUntilItIsGivenAnotherVersion() throws Exception {
        ClassLoader first = compile(1);
        ClassLoader second = compile(2);
        try (AkkordNode node = startForSentCode()) {
            send(node, first, "submit");
            assertThat(warningsOfSubmitting(node, first)).isEmpty();
            assertThatThrownBy(() -> send(node, second, "submit")).hasStackTraceContaining("the code of Steps.edited");
            GraphHandle<String> graph = node.akkord().attach("sent", String.class);
            assertThat(Results.await(graph.result("before"))).isEqualTo("old");
            assertThatThrownBy(() -> Results.await(graph.replaceCode("ada"))).hasMessageContaining("sends no code");

            send(node, second, "replace");
            assertThat(warningsOfSubmitting(node, second)).isEmpty();
            node.akkord().signal("sent", "go", true);

            Results.await(graph.acceptChanged(Map.ofEntries(advisedSuccessor(graph)), "ada"));

            assertThat(graph.await()).isEqualTo("old, then new!");

            node.access().admin().prune(graph.id(), true);
            assertThatThrownBy(() -> send(node, second, "submit"))
                    .hasStackTraceContaining("another version of this graph");
        }
    }

    private static List<String> warningsOfSubmitting(AkkordNode node, ClassLoader version)
            throws ReflectiveOperationException {
        Logger log = (Logger) LoggerFactory.getLogger("akkord");
        ListAppender<ILoggingEvent> said = new ListAppender<>();
        said.start();
        log.addAppender(said);
        try {
            send(node, version, "submit");
        } finally {
            log.detachAppender(said);
        }
        return said.list.stream()
                .map(ILoggingEvent::getFormattedMessage)
                .filter(text -> text.startsWith("Graph sent "))
                .toList();
    }

    private static Map.Entry<String, String> advisedSuccessor(GraphHandle<?> graph) {
        String[] words = Statuses.awaitMessage(graph, "--successor")
                .split("--successor ")[1]
                .split("=|\\. ");
        return Map.entry(words[0], words[1]);
    }

    private ClassLoader compile(int version) throws IOException {
        Path classes = Files.createDirectory(directory.resolve("v" + version));
        Path source = Files.writeString(
                classes.resolve("Deployed.java"), SOURCE.replaceAll("\\[\\[(.*?)\\|(.*?)]]", "$" + version));
        Path sender = Files.writeString(
                classes.resolve("Sender.java"), SENDER.replaceAll("\\[\\[(.*?)\\|(.*?)]]", "$" + version));

        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(
                                null,
                                null,
                                null,
                                "-proc:none",
                                "-cp",
                                System.getProperty("java.class.path"),
                                source.toString(),
                                sender.toString()))
                .isZero();
        // With this name, only its own classes are sent, and not the libraries of this test.
        return new URLClassLoader(
                ProgramFiles.OVER_AKKORD,
                new URL[] {classes.toUri().toURL()},
                getClass().getClassLoader());
    }

    @SuppressWarnings("unchecked") // the source says so
    private void run(ClassLoader version, String changed, Consumer<Service> steps) throws ReflectiveOperationException {
        Object program =
                version.loadClass("Deployed").getConstructor(List.class).newInstance(ledger);
        Thread.currentThread().setContextClassLoader(version);
        try (AkkordNode node = AkkordNode.start(ConfigFactory.parseMap(Map.of(
                        "akkord.directory", directory.resolve("data").toString(),
                        "akkord.code.changed", changed,
                        "akkord.local.resume", "on",
                        "akkord.coordinator.lease", "4 s",
                        "akkord.coordinator.adoption-grace", "4 s"))
                .withFallback(ConfigFactory.load()))) {
            steps.accept(new Service(node, (BiFunction<Session, String, Object>) program));
        } finally {
            Thread.currentThread().setContextClassLoader(getClass().getClassLoader());
        }
    }
}
