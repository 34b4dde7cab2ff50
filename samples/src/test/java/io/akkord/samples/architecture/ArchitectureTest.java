package io.akkord.samples.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.GeneralCodingRules.ACCESS_STANDARD_STREAMS;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaMethodCall;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What the classes of each layer must not touch. A rule that matches no class fails. */
class ArchitectureTest {

    private static final String ALL = "io.akkord..";
    private static final String API = "io.akkord.api..";
    private static final String CORE = "io.akkord.core..";
    private static final String PERSISTENCE = "io.akkord.persistence..";
    private static final String PROTOCOL = "io.akkord.*.protocol..";
    private static final String INTERNALS = "src/test/resources/akka-internals.txt";

    /** The entry point, the command line and the samples, whose job is to print. */
    private static final String[] COMMAND_LINE = {"io.akkord", "io.akkord.cluster.cli..", "io.akkord.samples.."};

    /** The methods of the JDK that run or complete on the common pool, or on the thread of its timers. */
    private static final Pattern COMMON_POOL =
            Pattern.compile("commonPool|defaultExecutor|delayedExecutor|orTimeout|completeOnTimeout"
                    + "|parallel(Stream|Sort|SetAll|Prefix)?|onExit|sendAsync|fork");

    /** Samples and test kits own their JVMs, and so does the command of a node. */
    private static final ArchRule NO_COMMON_POOL = rule(
            ArchitectureTest::usesCommonPool,
            "io\\.akkord\\.(samples|storage\\.internal\\.testkit|cluster\\.(process|postgres))\\..*",
            "io\\.akkord\\.cluster\\.cli\\.node\\.NodeCommand");

    private static final ArchRule NO_EXIT = rule(
            ArchitectureTest::endsJvm,
            "io\\.akkord\\.samples\\..*",
            "io\\.akkord\\.cluster\\.(cli\\.Main|cli\\.node\\.NodeCommand|node\\.WorkerMain|process\\.ClassLoading)",
            "io\\.akkord\\.storage\\.internal\\.testkit\\.Tether");

    /**
     * Methods that a pure function cannot call and still be one, by class. Identity hash codes are allowed: they serve to
     * find an instance again, and no order is made of them.
     */
    private static final Map<String, Set<String>> IMPURE = Map.of(
            "java.lang.System", Set.of("nanoTime", "currentTimeMillis", "getenv", "getProperty"),
            "java.lang.Math", Set.of("random"),
            "java.util.UUID", Set.of("randomUUID"),
            "java.util.Random", Set.of("<init>()"),
            "java.util.SplittableRandom", Set.of("<init>()"),
            "java.util.random.RandomGenerator", Set.of("getDefault", "of"),
            "java.util.Collections", Set.of("shuffle(java.util.List)"),
            "java.util.Collection", Set.of("parallelStream"),
            "java.util.stream.BaseStream", Set.of("parallel"));

    @Test
    void apiNeedsTheJdkOnly() {
        check(classes()
                .that()
                .resideInAPackage(API)
                .should()
                .onlyDependOnClassesThat()
                .resideInAnyPackage(API, "java..", "javax..", "org.jspecify.."));
    }

    @Test
    void runtimeKnowsNoAkkaAndNoScala() {
        check(noClasses()
                .that(describe(
                        "are in runtime/",
                        type -> Project.moduleOf(type).orElseThrow().startsWith("runtime/")))
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("akka..", "scala.."));
    }

    @Test
    void persistenceKnowsNoCluster() {
        check(noClasses()
                .that()
                .resideInAPackage(PERSISTENCE)
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("akka.cluster..", "akka.remote.."));
    }

    @Test
    void coreHasNoThreadsClocksOrFiles() {
        check(noClasses()
                .that()
                .resideInAPackage(CORE)
                .should()
                .dependOnClassesThat(resideInAnyPackage(
                                "java.util.concurrent..", "java.net..", "java.nio.channels..", "java.nio.file..")
                        .or(describe("are threads, clocks or timers", ArchitectureTest::isThreadOrClock))));
    }

    @Test
    void coreCallsNothingImpure() {
        check(noClasses()
                .that()
                .resideInAPackage(CORE)
                .should()
                .accessTargetWhere(describe("is impure", ArchitectureTest::isImpure)));
    }

    @Test
    void packagesOfCoreHaveNoCycles() {
        check(slices().matching("io.akkord.core.(**)").should().beFreeOfCycles());
    }

    /** They may change with any version of Akka or Scala, so this is the list to review before an upgrade. */
    @Test
    void everyUseOfTheInternalsOfAkkaAndScalaIsListed() throws IOException {
        List<String> listed = new ArrayList<>();
        String user = "";
        for (String line : Files.readAllLines(Path.of(INTERNALS))) {
            if (line.startsWith(" ")) {
                listed.add(user + " uses " + line.strip());
            } else if (!line.isBlank() && !line.startsWith("#")) {
                assertThat(line).as("a class and the reason in %s", INTERNALS).matches("\\S+: \\S.*");
                user = line.substring(0, line.indexOf(':'));
            }
        }
        assertThat(AkkaInternals.uses())
                .as("use public API, or bring %s up to date", INTERNALS)
                .containsExactlyInAnyOrderElementsOf(listed);
    }

    @Test
    void onlyTheLayerForOperatingSystemsNamesProcfs() throws IOException {
        List<String> readers = new ArrayList<>();
        for (var source : Project.SOURCE_FILES.entrySet()) {
            if (Files.readString(Path.of("..", source.getValue(), "src/main/java", source.getKey()))
                    .matches("(?s).*\"/proc[/\"].*")) {
                readers.add(source.getKey());
            }
        }
        assertThat(readers).containsExactly("io/akkord/api/internal/os/Procfs.java");
    }

    /** The application may block that pool, and on two cores it has one thread. */
    @Test
    void nothingUsesTheCommonPool() {
        check(NO_COMMON_POOL);
    }

    /** Their callbacks would run on the common pool. */
    @Test
    void theStagesOfAkkaAreDetached() {
        check(rule(
                call -> call instanceof JavaMethodCall method
                        && method.getTargetOwner().getPackageName().startsWith("akka.")
                        && (method.getTarget().getRawReturnType().isAssignableTo(CompletionStage.class)
                                || method.getName().equals("runWith"))
                        && !method.getName().equals("runAll")
                        && method.getOrigin().getMethodCallsFromSelf().stream()
                                .noneMatch(other -> other.getName().matches("detach|whenDone|minimalCompletionStage")),
                "io\\.akkord\\.samples\\..*"));
    }

    @Test
    void onlyCommandsEndTheJvm() {
        check(NO_EXIT);
    }

    @Test
    void theRulesFindEachWayIntoTheCommonPoolAndOutOfTheJvm() {
        JavaClasses culprit = new ClassFileImporter().importClasses(Culprit.class);

        assertThat(rule(ArchitectureTest::usesCommonPool)
                        .evaluate(culprit)
                        .getFailureReport()
                        .getDetails())
                .hasSize(9);
        assertThat(rule(ArchitectureTest::endsJvm)
                        .evaluate(culprit)
                        .getFailureReport()
                        .getDetails())
                .hasSize(3);
    }

    private static final class Culprit {
        void usePool(CompletableFuture<String> future, List<String> list, Process process, Executor own) {
            var _ = List.of(
                    ForkJoinPool.commonPool(),
                    CompletableFuture.runAsync(() -> {}),
                    future.thenApplyAsync(String::strip),
                    future.thenApplyAsync(String::strip, own),
                    future.orTimeout(1, TimeUnit.SECONDS),
                    CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS),
                    list.parallelStream(),
                    list.stream().parallel(),
                    process.onExit(),
                    Stream.of(process).map(Process::onExit));
        }

        void exit() {
            System.exit(1);
            Runtime.getRuntime().halt(1);
            Runtime.getRuntime().exit(1);
        }
    }

    private static ArchRule rule(Predicate<JavaAccess<?>> forbidden, String... exempt) {
        return noClasses()
                .that()
                .haveNameNotMatching(String.join("|", exempt))
                .should()
                .accessTargetWhere(describe("is forbidden", forbidden));
    }

    private static boolean usesCommonPool(JavaAccess<?> call) {
        JavaClass owner = call.getTargetOwner();
        String name = call.getTarget().getName();
        boolean isAsync = owner.isAssignableTo(CompletionStage.class)
                && name.endsWith("Async")
                && !call.getTarget().getFullName().endsWith("Executor)");
        return isAsync
                || (owner.getPackageName().startsWith("java.") || owner.isAssignableTo(CompletionStage.class))
                        && COMMON_POOL.matcher(name).matches();
    }

    private static boolean endsJvm(JavaAccess<?> call) {
        return call.getTarget().getFullName().matches("java\\.lang\\.(System|Runtime)\\.(exit|halt)\\(int\\)");
    }

    @Test
    void nothingUsesJavaSerialization() {
        check(noClasses()
                .that()
                .resideInAPackage(ALL)
                .should()
                .dependOnClassesThat()
                .belongToAnyOf(ObjectInputStream.class, ObjectOutputStream.class));
    }

    @Test
    void onlyTheCommandLinePrintsAndNoticesWhereThereIsNoLog() {
        check(noClasses()
                .that()
                .resideInAPackage(ALL)
                .and()
                .resideOutsideOfPackages(COMMAND_LINE)
                .and()
                .haveNameNotMatching(
                        "io\\.akkord\\.(execution\\.log\\.Notice|cluster\\.jvm\\.FallbackLogging.*|cluster\\.node\\.(WorkerMain|WorkerProcesses))")
                .and()
                .doNotHaveSimpleName("TableActions") // show() is called in order to print.
                .and()
                .doNotHaveSimpleName("Interruption") // It prints what the JVM would print without it.
                .and()
                .doNotHaveSimpleName("WindowsOptions") // It answers the launcher of Windows.
                .and()
                .doNotHaveSimpleName("TaskOutput") // It wraps the streams, and prints nothing of its own.
                .should(ACCESS_STANDARD_STREAMS));
    }

    @Test
    void whatWorkersRunOfArraysTouchesNeitherClocksNorRandomNumbers() {
        check(noClasses()
                .that()
                .resideInAnyPackage("io.akkord.array.internal.kernel..", "io.akkord.array.internal.tile..")
                .should()
                .dependOnClassesThat()
                .belongToAnyOf(java.util.Random.class, java.util.Timer.class, java.time.Clock.class));
    }

    /** What an actor tells itself stands beside the actor, where a sealed protocol cannot permit it: see its Local. */
    @Test
    void protocolsAreSealed() {
        check(classes()
                .that()
                .resideInAPackage(PROTOCOL)
                .and()
                .areInterfaces()
                .and()
                .doNotHaveSimpleName("package-info")
                .and()
                .doNotHaveSimpleName("Recipient")
                .and(not(describe("are the local part of a sealed protocol", ArchitectureTest::isLocalPart)))
                .should(beSealed()));
    }

    private static void check(ArchRule rule) {
        rule.allowEmptyShould(false).check(Project.CLASSES);
    }

    private static boolean isLocalPart(JavaClass type) {
        return type.getSimpleName().equals("Local")
                && type.getEnclosingClass()
                        .map(protocol -> protocol.reflect().isSealed())
                        .orElse(false);
    }

    private static boolean isThreadOrClock(JavaClass type) {
        return type.isAssignableTo(Thread.class)
                || type.isAssignableTo(ThreadLocal.class)
                || type.isAssignableTo(java.time.Clock.class)
                || type.isAssignableTo(java.util.Timer.class)
                || type.isAssignableTo(java.security.SecureRandom.class);
    }

    private static boolean isImpure(JavaAccess<?> call) {
        JavaClass owner = call.getTargetOwner();
        String name = call.getTarget().getName();
        if (owner.getPackageName().equals("java.time") && name.equals("now")) {
            return true;
        }
        String arguments = call.getTarget().getFullName().replaceFirst("^[^(]*", "");
        return IMPURE.entrySet().stream()
                .filter(entry -> owner.isAssignableTo(entry.getKey()))
                .anyMatch(entry ->
                        entry.getValue().contains(name) || entry.getValue().contains(name + arguments));
    }

    private static ArchCondition<JavaClass> beSealed() {
        return new ArchCondition<>("be sealed") {
            @Override
            public void check(JavaClass type, ConditionEvents events) {
                boolean sealed = type.reflect().isSealed();
                events.add(new SimpleConditionEvent(
                        type, sealed, type.getName() + (sealed ? " is" : " is not") + " sealed"));
            }
        };
    }
}
