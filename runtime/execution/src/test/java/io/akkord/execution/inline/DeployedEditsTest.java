package io.akkord.execution.inline;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.GraphId;
import io.akkord.api.GraphStatus;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.state.GraphState;
import io.akkord.core.supervisor.state.GraphView;
import io.akkord.execution.check.GraphCheck;
import io.akkord.execution.check.Obstacle;
import io.akkord.execution.check.StoredGraph;
import io.akkord.execution.loop.EventLoop;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Edits of declared workflows, each compiled in three versions: the old code, the edit, and the mended edit. In a source, [[a|b]] is a in
 * the old code and b in the others, and [[a|b|c]] names all three. The later versions are compiled with other options. The replay check must
 * predict what a deploy of the same code does to the same history.
 */
@Timeout(120)
class DeployedEditsTest {

    private static final String KIT = """
            import io.akkord.api.*; import java.time.*; import java.util.*;
            public class Kit {
              public static List<String> ledger; public static int bodies;
              static Session s() { return Session.current(); }
              @Step("act") static String act(String what) { ledger.add(what); return what; }
              static String step(String what) { return s().compute(Task.call(Kit::act, what)); }
              static String go() { return s().compute(Task.awaiting("go", String.class)); }
              static void minutes(int count) { s().compute(Task.after(Duration.ofMinutes(count))); }
            }
            """;

    /** @param reason what the check says of the edit; empty if it goes on */
    private record Edit(String name, String reason, String effects, String members) {
        @Override
        public String toString() {
            return name;
        }
    }

    private static Edit inBody(String name, String reason, String effects, String body, String more) {
        return new Edit(
                name,
                reason,
                effects,
                "public static Task<?> task() { return Task.run(" + name + "::run); } @Workflow(N) static void run() { "
                        + body + " } " + more);
    }

    static List<Edit> edits() {
        return List.of(
                inBody(
                        "LogLine",
                        "",
                        "charge ship",
                        "[[|System.out.flush();]] step(`charge`); go(); step(`ship`);",
                        ""),
                inBody(
                        "FixInDoneStep",
                        "",
                        "charge",
                        "s().compute(Task.run(FixInDoneStep::a)); go();",
                        "@Step(N) static void a() { act(`charge[[|-fixed]]`); }"),
                inBody(
                        "FixInLaterStep",
                        "",
                        "ship-fixed",
                        "go(); s().compute(Task.run(FixInLaterStep::a));",
                        "@Step(N) static void a() { act(`ship[[|-fixed]]`); }"),
                new Edit(
                        "FixInChainedStep",
                        "",
                        "ship-fixed",
                        "public static Task<?> task() { return Task.awaiting(`go`, String.class).map(FixInChainedStep::a); }"
                                + " @Step(N) static String a(String x) { return act(`ship[[|-fixed]]`); }"),
                inBody("FixInWorkflow", "", "ship-fixed", "go(); step(`ship[[|-fixed]]`);", ""),
                new Edit(
                        "RenamedWorkflow",
                        "",
                        "charge",
                        "public static Task<?> task() { return Task.run([[Old::run|New::serve]]); } static class [[Old|New]] {"
                                + " @Workflow(N) static void [[run|serve]]() { step(`charge`); go(); } }"),
                new Edit(
                        "NewParameter",
                        "missing-code",
                        "charge",
                        "public static Task<?> task() { return Task.run(NewParameter::run, 1 [[|, 2]]); }"
                                + " @Workflow(N) static void run(int a [[|, int b]]) { step(`charge`); go(); }"
                                + " [[||static class Former { @Workflow(N) static void run(int a) { NewParameter.run(a, 0); } }]]"),
                inBody(
                        "RenamedStepClass",
                        "",
                        "pay0 pay1 pay2",
                        "for (int i = 0; i < 3; i++) s().compute(Task.run([[Old|New]]::pay, i)); go();",
                        "static class [[Old|New]] { @Step(N) static void pay(int i) { act(`pay` + i); } }"),
                inBody(
                        "RenamedRecord",
                        "undecodable",
                        "pay",
                        "s().compute(Task.call(RenamedRecord::pay)); go();",
                        "record [[Old|New]](String id) {} [[||record Old(String id) {}]]"
                                + " @Step(N) static Object pay() { return new [[Old|New]](act(`pay`)); }"),
                inBody(
                        "ChangedText",
                        "diverges",
                        "Welcom",
                        "step([[`Welcom`|`Welcome`|s().patched(`text`) ? `Welcome` : `Welcom`]]); go();",
                        ""),
                inBody(
                        "InsertedStep",
                        "diverges",
                        "reserve charge",
                        "step(`reserve`); [[|step(`check`);|if (s().patched(`check`)) step(`check`);]] step(`charge`); go();",
                        ""),
                inBody(
                        "RemovedStep",
                        "diverges",
                        "mail ship",
                        "[[step(`mail`);||if (!s().patched(`quiet`)) step(`mail`);]] go(); step(`ship`);",
                        ""),
                inBody("ReorderedSteps", "", "a b", "step(`[[a|b]]`); step(`[[b|a]]`); go();", ""),
                inBody(
                        "RemovedPause",
                        "diverges",
                        "trial charge",
                        "step(`trial`); [[minutes(1);||if (!s().patched(`pause`)) minutes(1);]] minutes(30); step(`charge`);",
                        ""),
                inBody(
                        "InsertedPause",
                        "diverges",
                        "trial charge",
                        "step(`trial`); [[|minutes(1);|if (s().patched(`pause`)) minutes(1);]] minutes(30); step(`charge`);",
                        ""),
                inBody("ChangedPause", "", "trial charge", "step(`trial`); minutes([[30|14]]); step(`charge`);", ""),
                inBody(
                        "InsertedNow",
                        "diverges",
                        "begin",
                        "[[|s().now();|if (s().patched(`now`)) s().now();]] Instant start = s().now(); step(`begin`);"
                                + " s().compute(Task.at(start.plus(Duration.ofMinutes(9))));",
                        ""),
                inBody(
                        "RenamedRead",
                        "",
                        "read charge-1",
                        "String quote = s().compute(Task.call(RenamedRead::[[price|quote]])); go(); step(`charge-` + quote);",
                        "@Step(N) static String [[price|quote]]() { act(`read`); return `[[1|2]]`; }"),
                inBody(
                        "BugInWorkflow",
                        "throws",
                        "reserve",
                        "step(`reserve`); [[|if (N != null) throw new NullPointerException();|]] go();",
                        ""),
                inBody(
                        "BugBeforeFinally",
                        "diverges",
                        "reserve",
                        "step(`reserve`); boolean paid = false; try { limit(); go(); paid = true; } finally { if (!paid) step(`release`); }",
                        "static void limit() { [[|throw new NoClassDefFoundError();|]] }"),
                inBody(
                        "EntityEdited",
                        "",
                        "2",
                        "s().entity(`e`, A::new).call(A::add, 1L); go(); step(`` + s().entity(`e`, A::new).call(A::add, 1L));",
                        "static class A { long n; long add(long x) { return n += x; } [[|long other() { return 1; }]] }"),
                inBody(
                        "Recompiled",
                        "",
                        "Order[state=NEW] 2",
                        "step(`` + new Order(State.NEW)); step(`` + s().compute(Task.awaiting(`go`, String.class).map(Recompiled::choose)));",
                        "enum State { NEW, PAID } record Order(State state) {} @Step(N) static int choose(String id) {"
                                + " return switch (State.valueOf(id)) { case NEW -> 1; case PAID -> 2; }; }"),
                inBody(
                        "RemovedOpenStep",
                        "missing-code",
                        "late",
                        "s().compute(Task.awaiting(`go`, String.class).map(RemovedOpenStep::a));",
                        "@Step(N [[| + 2|]]) static String a(String x) { return act(`late`); }"),
                inBody(
                        "ChangedUndeclared",
                        "changed-code",
                        "old",
                        "step(s().compute(Task.awaiting(`go`, String.class).map(ChangedUndeclared::a)));",
                        "static String a(String x) { return `[[old|new|old]]`; }"),
                inBody(
                        "NestedWorkflow",
                        "diverges",
                        "a",
                        "s().compute(Task.run(NestedWorkflow::inner));",
                        "@Workflow(N + 2) static void inner() { [[|step(`b`);|if (s().patched(`b`)) step(`b`);]] step(`a`); go(); }"),
                inBody(
                        "ChildWorkflow",
                        "diverges",
                        "a end",
                        "s().submit(`child`, Task.run(ChildWorkflow::inner)); s().attach(`child`).await(); step(`end`);",
                        "@Workflow(N + 2) static void inner() { [[|step(`b`);|if (s().patched(`b`)) step(`b`);]] step(`a`); minutes(9); }"),
                inBody(
                        "EditedSaga",
                        "",
                        "hotel undo-hotel",
                        "Saga.run(saga -> { [[|System.out.flush();]] saga.step(Task.call(Kit::act, `hotel`), Task.call(Kit::act, `undo-hotel`));"
                                + " go(); saga.undo(); return null; });",
                        ""),
                inBody(
                        "InsertedSagaStep",
                        "diverges",
                        "hotel",
                        "Saga.run(saga -> { if ([[false|true|s().patched(`car`)]]) saga.step(Task.call(Kit::act, `car`), Task.call(Kit::act, `undo-car`));"
                                + " saga.step(Task.call(Kit::act, `hotel`), Task.call(Kit::act, `undo-hotel`)); return go(); });",
                        ""),
                inBody(
                        "CaughtFailure",
                        "",
                        "declined mail",
                        "try { s().compute(Task.run(CaughtFailure::a)); } catch (TaskFailedException e) { step(e.getCause().getMessage()); }"
                                + " s().submit(Task.awaiting(`never`, String.class)).cancel(`no`); go(); step(`mail`);",
                        "@Step(N) static void a() { throw new IllegalStateException(`declined`); }"));
    }

    private static final GraphId ORDER = new GraphId("order");
    private static final List<URLClassLoader> VERSIONS = new ArrayList<>();

    @BeforeAll
    static void compile(@TempDir Path directory) throws IOException {
        for (int version = 0; version < 3; version++) {
            Path folder = Files.createDirectory(directory.resolve("v" + version));
            List<String> arguments =
                    new ArrayList<>(List.of("-proc:none", "-cp", System.getProperty("java.class.path")));
            arguments.addAll(version == 0 ? List.of("-g") : List.of("-g:none", "-XDstringConcat=inline"));
            arguments.add(Files.writeString(folder.resolve("Kit.java"), KIT).toString());
            for (Edit edit : edits()) {
                arguments.add(Files.writeString(folder.resolve(edit + ".java"), source(edit, version))
                        .toString());
            }
            assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new)))
                    .isZero();
            VERSIONS.add(
                    new URLClassLoader(new URL[] {folder.toUri().toURL()}, DeployedEditsTest.class.getClassLoader()));
        }
    }

    @AfterAll
    static void unload() throws IOException {
        for (URLClassLoader version : VERSIONS) {
            version.close();
        }
    }

    private static String source(Edit edit, int version) {
        String members = Pattern.compile("\\[\\[(.*?)]]")
                .matcher(edit.members())
                .replaceAll(found -> {
                    String[] variants = found.group(1).split("\\|", -1);
                    return variants[Math.min(version, variants.length - 1)];
                });
        return ("import io.akkord.api.*; import java.time.*; public class " + edit + " extends Kit {"
                        + " static final String N = `" + edit + "`; " + members + " }")
                .replace('`', '"');
    }

    @ParameterizedTest
    @MethodSource("edits")
    void anEditGoesOnOrIsReportedBeforehandAndCanBeMended(Edit edit) throws ReflectiveOperationException {
        List<String> ledger = new CopyOnWriteArrayList<>();
        for (ClassLoader version : VERSIONS) {
            version.loadClass("Kit").getField("ledger").set(null, ledger);
        }
        Task<?> task = (Task<?>)
                VERSIONS.get(0).loadClass(edit.name()).getMethod("task").invoke(null);
        Map<GraphId, List<GraphEvent>> journal = deploy(0, Map.of(), akkord -> akkord.submit(ORDER.value(), task));
        List<String> before = List.copyOf(ledger);

        assertThat(check(0, journal)).as("with the old code").isEmpty();
        List<Obstacle> obstacles = check(1, journal);
        assertThat(ledger).as("the effects after the checks").isEqualTo(before);
        assertThat(obstacles.stream()
                        .map(each -> each.reason().code())
                        .reduce((first, last) -> last)
                        .orElse(""))
                .as("%s", obstacles)
                .isEqualTo(edit.reason());

        journal = deploy(1, journal, akkord -> akkord.signal(ORDER.value(), "go", "PAID"));
        if (!obstacles.isEmpty()) {
            assertThat(stateOf(journal).isEnded())
                    .as("whether the edit has ended it")
                    .isFalse();
            assertThat(ledger).as("the effects after the edit").isEqualTo(before);
            assertThat(check(2, journal)).as("with the mended code").isEmpty();
            journal = deploy(2, journal, akkord -> {});
        }
        assertThat(stateOf(journal).outcome()).isEqualTo(GraphStatus.State.COMPLETED);
        assertThat(String.join(" ", ledger)).isEqualTo(edit.effects());
    }

    private static GraphView stateOf(Map<GraphId, List<GraphEvent>> journal) {
        GraphState state = new GraphState();
        journal.get(ORDER).forEach(state::apply);
        return state.view();
    }

    private static List<Obstacle> check(int version, Map<GraphId, List<GraphEvent>> journal) {
        List<Obstacle> all = new ArrayList<>();
        journal.forEach((id, events) -> {
            StoredGraph graph = new StoredGraph(id, any -> Optional.empty());
            events.forEach(event -> graph.apply(event, InlineCluster.VIRTUAL_START.toEpochMilli()));
            all.addAll(graph.isOpen() ? new GraphCheck(VERSIONS.get(version)).of(graph) : List.of());
        });
        return all;
    }

    /** The old code runs beyond the short pauses. Each later version starts when all timers are due, and returns the journal that it leaves. */
    private static Map<GraphId, List<GraphEvent>> deploy(
            int version, Map<GraphId, List<GraphEvent>> journal, Consumer<Session> program) {
        EventLoop loop = EventLoop.inVirtualTime(InlineCluster.VIRTUAL_START.plus(Duration.ofMinutes(40L * version)));
        try (InlineCluster cluster = new InlineCluster(loop, VERSIONS.get(version), InlineCodecs.NONE, false)) {
            cluster.useWorkers(1);
            cluster.crashCoordinator();
            journal.forEach((id, events) -> cluster.journal.append(id, List.copyOf(events)));
            cluster.restart();
            program.accept(new InlineSession(cluster));
            cluster.advance(Duration.ofSeconds(90));
            Map<GraphId, List<GraphEvent>> left = new LinkedHashMap<>();
            Set<GraphId> graphs = new LinkedHashSet<>(journal.keySet());
            graphs.addAll(cluster.unfinished().all());
            for (GraphId id : graphs) {
                left.put(
                        id,
                        LongStream.rangeClosed(
                                        1, cluster.journal.replay(id).view().eventNumber())
                                .mapToObj(number -> cluster.journal.event(id, number))
                                .toList());
            }
            return left;
        }
    }
}
