package io.akkord.execution.code;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.fasterxml.jackson.databind.cfg.PackageVersion;
import io.akkord.api.Task;
import io.akkord.api.internal.reference.ClassBytes;
import io.akkord.api.internal.reference.UnreadableClassError;
import io.akkord.core.attribute.AttributeKeys;
import io.akkord.core.graph.Conventions;
import io.akkord.core.graph.OperationSpec;
import io.akkord.core.graph.ProgramCode;
import io.akkord.execution.allow.AllowList;
import io.akkord.execution.log.Logged;
import io.akkord.execution.operation.ProgramClasses;
import io.akkord.execution.task.SlotExecutor;
import io.akkord.execution.task.TaskRun;
import java.io.IOException;
import java.io.InputStream;
import java.lang.ref.Reference;
import java.lang.ref.WeakReference;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** From a program's class loader to a worker's. */
class WorkerCodeTest {
    @TempDir
    Path directory;

    private static final OperationSpec ANSWER =
            new OperationSpec(OperationSpec.Kind.CALL, "Steps", "answer", "()I", 6, new byte[0], 0, false, new int[0]);

    @Test
    void aProgramsLibraryComesBeforeTheWorkersAndAkkordDoesNot() throws Throwable {
        Path old = compiled(1);
        Files.delete(old.resolve("Steps.class"));
        WorkerCode worker = worker(old);
        ProgramCode program = sent(compiled(2));
        ClassLoader loader = ((SentCode) worker.of(program)).loader();

        assertThat(loader.loadClass("Steps").getMethod("answer").invoke(null)).isEqualTo(2);
        assertThat(loader.getResourceAsStream("version.txt")).hasContent("2");
        assertThat(loader.loadClass(Task.class.getName())).isSameAs(Task.class);
        assertThat(((SentCode) worker.of(program)).loader()).isSameAs(loader);
    }

    @Test
    void readingAResourceLeavesItsJarInNoCacheThatOutlivesTheProgram() throws Exception {
        URLClassLoader loader = (URLClassLoader) ((SentCode) worker().of(sent(compiled(2)))).loader();
        try (InputStream version = loader.getResourceAsStream("version.txt")) {
            assertThat(version).hasContent("2");
        }
        URL resource = loader.getResource("version.txt");
        for (URL jar : loader.getURLs()) {
            Files.delete(Path.of(jar.toURI()));
        }

        assertThatThrownBy(resource::openStream).isInstanceOf(IOException.class);
    }

    private URLClassLoader loaderWithDeletedJars() throws Exception {
        URLClassLoader loader = (URLClassLoader) ((SentCode) worker().of(sent(compiled(2)))).loader();
        loader.loadClass("Steps");
        for (URL jar : loader.getURLs()) {
            Files.delete(Path.of(jar.toURI()));
        }
        return loader;
    }

    @Test
    void aJarThatIsDeletedFromTheCacheOfARunningWorkerIsCopiedAgain() throws Exception {
        assertThat(ClassBytes.of(loaderWithDeletedJars(), "Steps")).isPresent();
    }

    @Test
    void theResourcesOfADeletedJarAreUnreadableUntilItCanBeCopiedAgain() throws Exception {
        URLClassLoader loader = loaderWithDeletedJars();
        Path cache = Path.of(loader.getURLs()[0].toURI()).getParent();
        Files.move(cache, cache.resolveSibling("former cache"));
        Files.createFile(cache);

        UnreadableClassError error =
                catchThrowableOfType(UnreadableClassError.class, () -> ClassBytes.ofResources(loader, "version.txt"));

        assertThat(error.persists()).isTrue();
        Files.delete(cache);
        assertThat(error.persists()).isFalse();
        assertThat(ClassBytes.ofResources(loader, "version.txt").values()).contains(new byte[] {'2'});
    }

    @Test
    void aWorkerWarnsOnceIfItReplacesAnotherVersionOfALibrary() throws IOException {
        Path folder = compiled(1);
        Path maven =
                Files.createDirectories(folder.resolve("META-INF/maven/com.fasterxml.jackson.core/jackson-databind"));
        Files.writeString(maven.resolve("pom.properties"), "version=2.9.1\n");
        Files.writeString(folder.resolve("version.conf"), "akka.version = \"2.6.20\"\n");
        String versions = ProvidedVersions.of(loader(folder));
        ProgramCode plain = sent(folder);
        ProgramCode program = new ProgramCode(
                plain.hash(), "", plain.classes(), plain.attributes().with(AttributeKeys.LIBRARIES, versions));
        WorkerCode worker = worker();

        assertThat(versions).contains("Akka 2.6.20", "Scala 2.13.");
        assertThat(Logged.during(() -> List.of(program, program).forEach(worker::of)))
                .singleElement()
                .asString()
                .contains("has Jackson 2.9.1", "this worker's Jackson " + PackageVersion.VERSION);
    }

    @Test
    void aWorkerThatHasTheOperationsUsesNothingThatWasSent() throws IOException {
        WorkerCode worker = worker(compiled(1));
        assertThat(worker.of(sent(compiled(2)))).isSameAs(worker.of(ProgramCode.NONE));
    }

    @Test
    void anOperationOfOtherCodeThanWasSentDoesNotRun() throws IOException {
        GraphCode code = worker().of(sent(compiled(1)));
        assertThatThrownBy(() -> code.resolve(ANSWER.withFingerprint(5)))
                .hasMessageContaining("submit other code as another graph");
    }

    @Test
    void aTaskWhoseCodeDidNotComeSaysWhy() throws IOException {
        ProgramCode program = sent(compiled(1));
        WorkerCode closed = new WorkerCode(AllowList.of(List.of()), loader(), null);
        assertThatThrownBy(() -> closed.of(program).resolve(ANSWER)).hasMessageContaining("akkord.allow-code = on");
        assertThatThrownBy(() -> worker().of(new ProgramCode("", "too large", program.classes()))
                        .resolve(ANSWER))
                .hasMessageContaining("was not sent: too large");
        Files.delete(directory.resolve(".code").resolve(program.hash()));
        assertThatThrownBy(() -> worker().of(program).resolve(ANSWER))
                .hasMessageContaining("the same akkord.storage.checkpoints");
    }

    @Test
    void aFolderThatIsCompiledAgainHasTheSameHash() throws IOException {
        ProgramCode first = sent(compiled(1));
        Path again = compiled(1);
        Files.setLastModifiedTime(again.resolve("Steps.class"), FileTime.fromMillis(0));
        Files.writeString(again.resolve(".hidden"), "stays here");
        assertThat(sent(again)).isEqualTo(first);
    }

    @Test
    void ofTheWorkingDirectoryOnlyClassesTravel() throws IOException {
        Path folder = compiled(1);
        Path jar = directory.resolve("packed.jar");
        Files.copy(ClassFolder.pack(folder, folder).orElseThrow().content().open(), jar);
        try (JarFile packed = new JarFile(jar.toFile())) {
            assertThat(packed.stream().map(JarEntry::getName)).containsExactly("Library.class", "Steps.class");
        }
    }

    @Test
    void whatAManifestNamesTravelsAndIsNotLookedForOnTheWorker() throws IOException {
        Path folder = compiled(1);
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().put(Attributes.Name.CLASS_PATH, "missing.jar " + folder.toUri());
        Path jar = directory.resolve("start.jar");
        new JarOutputStream(Files.newOutputStream(jar), manifest).close();
        ProgramCode program = sent(jar);
        Files.writeString(folder.resolve("version.txt"), "changed");

        assertThat(((SentCode) worker().of(program)).loader().getResourceAsStream("version.txt"))
                .hasContent("1");
    }

    @Test
    void aLoaderThatDoesNotListItsJarsIsNamed() {
        assertThatThrownBy(() -> ProgramFiles.of(new ProgramOrigin(new ClassLoader(null) {}, Set.of())))
                .hasMessageContaining("WorkerCodeTest$1 does not expose the location of its classes");
    }

    /** Each version has a bean encoded, and waits in a slot, which makes it start the slot's next thread. */
    @Test
    void ofTwoHundredVersionsOnlyEightStayLoaded() throws Exception {
        Path folder = compiled(1);
        WorkerCode worker = worker();
        List<WeakReference<ClassLoader>> loaders = new ArrayList<>();
        try (SlotExecutor slots = new SlotExecutor(1, getClass().getClassLoader())) {
            for (int version = 0; version < 200; version++) {
                String list = directory.resolve("resources " + version).toString();
                Files.writeString(
                        Files.createDirectory(Path.of(list)).resolve("number.txt"), Integer.toString(version));
                loaders.add(run((SentCode) worker.of(sent(folder, Path.of(list))), slots));
            }
            for (int collections = 0; collections < 10 && alive(loaders) > 8; collections++) {
                System.gc();
            }
            assertThat(alive(loaders)).isEqualTo(8);
            Reference.reachabilityFence(worker);
        }
    }

    private static long alive(List<WeakReference<ClassLoader>> loaders) {
        return loaders.stream().filter(each -> !each.refersTo(null)).count();
    }

    private static WeakReference<ClassLoader> run(SentCode code, SlotExecutor slots) throws Exception {
        CompletableFuture<Thread> ended = new CompletableFuture<>();
        TaskRun run = new TaskRun() {
            @Override
            protected Object run() throws Exception {
                code.enter();
                Runnable waits = () -> assertThat(keepThread()).isTrue();
                return code.codec()
                        .encode(code.loader()
                                .loadClass("Steps")
                                .getMethod("around", Runnable.class)
                                .invoke(null, waits));
            }
        };
        run.onDone(() -> ended.complete(Thread.currentThread()));
        slots.submit(run);
        Thread spare = ended.get(1, TimeUnit.MINUTES);
        // It would stand by for half a second.
        while (!spare.join(Duration.ofMillis(1))) {
            spare.interrupt();
        }
        assertThat(run.error()).isNull();
        return new WeakReference<>(code.loader());
    }

    @Test
    void codeThatIsSentComesBeforeAnotherVersionThatAClientInThisJvmHasLoaded() throws Exception {
        ClassLoader ofClient = loader(compiled(1));
        ProgramClasses.know(ofClient.loadClass("Steps"));
        WorkerCode worker = new WorkerCode(
                AllowList.everything(),
                ProgramClasses.ofThisThread(),
                new WorkerCode.Stores(CodeStore.among(directory), new CodeStore(directory.resolve("kept"))));

        assertThat(worker.of(sent(compiled(2)))).isInstanceOf(SentCode.class);
        Reference.reachabilityFence(ofClient);
    }

    @Test
    void resultsFollowTheConventionsOfTheirGraph() throws IOException {
        Conventions lenient = Conventions.LENIENT;
        for (ProgramCode each : List.of(sent(compiled(1)), ProgramCode.NONE)) {
            assertThat(worker().of(each).codec().conventions()).isEqualTo(Conventions.DEFAULT);
            assertThat(worker().of(each.following(lenient)).codec().conventions())
                    .isEqualTo(lenient);
        }
    }

    private WorkerCode worker(Path... classPath) throws IOException {
        return new WorkerCode(
                AllowList.everything(),
                loader(classPath),
                new WorkerCode.Stores(CodeStore.among(directory), new CodeStore(directory.resolve("kept"))));
    }

    private ProgramCode sent(Path... entry) throws IOException {
        List<CodeFile> files = ProgramFiles.of(new ProgramOrigin(loader(entry), Set.of()));
        for (CodeFile file : files) {
            CodeStoreTest.send(file, CodeStore.among(directory));
        }
        return new ProgramCode(
                files.get(files.size() - 1).hash(), "", List.of(new ProgramCode.ClassVersion("Steps", 0)));
    }

    private static ClassLoader loader(Path... entries) throws IOException {
        URL[] urls = new URL[entries.length];
        for (int i = 0; i < urls.length; i++) {
            urls[i] = entries[i].toUri().toURL();
        }
        return new URLClassLoader(ProgramFiles.OVER_AKKORD, urls, Task.class.getClassLoader());
    }

    private Path compiled(int version) throws IOException {
        Path folder = Files.createDirectories(directory.resolve("version " + version));
        Files.writeString(folder.resolve("version.txt"), Integer.toString(version));
        Path source = Files.writeString(
                folder.resolve("Steps.java"),
                "public class Steps { public static int answer() { return Library.version(); } String name = \"bean\";"
                        + " public static Object around(Runnable inner) { inner.run(); return new Steps(); } }"
                        + " class Library { static int version() { return " + version + "; } }");
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(null, null, null, "-cp", folder.toString(), source.toString()))
                .isZero();
        return folder;
    }
}
