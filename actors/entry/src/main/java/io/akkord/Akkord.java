package io.akkord;

import akka.actor.typed.ActorSystem;
import io.akkord.api.Session;
import io.akkord.api.internal.CurrentSession;
import io.akkord.cluster.classpath.ClientArtifact;
import io.akkord.cluster.classpath.JacksonVersion;
import io.akkord.cluster.jvm.AbsentLogging;
import io.akkord.cluster.jvm.Preloader;
import io.akkord.cluster.node.AkkordExtension;
import io.akkord.cluster.node.AkkordNode;
import io.akkord.cluster.node.ClusterClient;
import io.akkord.cluster.node.OwningSession;
import io.akkord.cluster.settings.ConfigLayers;
import io.akkord.cluster.settings.HostPort;
import io.akkord.cluster.settings.SettingsFiles;
import io.akkord.execution.inline.InlineCluster;
import io.akkord.execution.inline.InlineSession;
import io.akkord.execution.loop.EventLoop;
import io.akkord.execution.operation.ProgramClasses;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/**
 * Opens the {@link Session} in which a program runs its tasks. Use {@link #local()} to run in this JVM,
 * {@link #connect(String...)} to run on a cluster, or {@link #open()} to choose by configuration. The rest of the
 * program is the same in each case.
 *
 * <pre>{@code
 * try (Session akkord = Akkord.local()) {
 *   Task<Integer> length = Task.call(String::length, "piecework");
 *   System.out.println(akkord.compute(length));
 * }
 * }</pre>
 */
public final class Akkord {

    private static final StackWalker CALLERS = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);

    static {
        AbsentLogging.accept();
    }

    private Akkord() {}

    private static void begin(Class<?> program) {
        JacksonVersion.require();
        ProgramClasses.know(program);
    }

    /**
     * Connects to a cluster if the setting {@code akkord.cluster} is present, and otherwise opens a
     * {@linkplain #local() local session}. The setting can come from {@code application.conf}, a system property or the
     * environment variable {@code AKKORD_CLUSTER}.
     *
     * <p>If the configured cluster is unreachable, this method throws instead of falling back to a local session.
     * Inside a task, this method returns {@link Session#current()}.
     *
     * @throws io.akkord.api.ClusterUnavailableException if a cluster is configured but no coordinator is reachable
     */
    public static Session open() {
        if (CurrentSession.isBound()) {
            return Session.current();
        }
        return ConfigLayers.namesCluster(SettingsFiles.load())
                ? connect(List.of(), CALLERS.getCallerClass())
                : local(LocalOptions.DEFAULT, CALLERS.getCallerClass());
    }

    /**
     * Opens a session that runs tasks in the calling thread in a deterministic order, which is useful for debugging. An
     * inline session keeps its journal in memory, so its graphs do not survive a restart.
     *
     * <p>To test timers and retry backoffs without waiting for them, use a
     * {@link TestSession}.
     */
    public static Session inline() {
        begin(CALLERS.getCallerClass());
        return new InlineSession(
                new InlineCluster(EventLoop.inRealTime(), ProgramClasses.ofThisThread(), TestSession.CODECS, false));
    }

    /**
     * Opens a session that schedules and runs tasks in this JVM, with its journal in {@code ./.akkord} by default.
     * Unfinished graphs of an earlier process resume when you submit them again or request their results. Set
     * {@code akkord.local.resume = on} to resume all of them at startup.
     *
     * <p>The session does not keep the JVM alive after the main method returns. Other nodes and clients can connect
     * only if {@code akkord.port} is set. Inside a task, this method returns {@link Session#current()}.
     *
     * @throws io.akkord.persistence.store.JournalUnavailableException if another process is using the directory
     */
    public static Session local() {
        return CurrentSession.isBound() ? Session.current() : local(LocalOptions.DEFAULT, CALLERS.getCallerClass());
    }

    /**
     * Opens a {@linkplain #local() local session} that stores its journal and results in the given directory.
     *
     * @param directory the directory for the session's data; pass the same directory after a restart to resume named
     *     graphs
     * @throws io.akkord.persistence.store.JournalUnavailableException if another process is using the directory
     */
    public static Session local(Path directory) {
        return local(LocalOptions.DEFAULT.withDirectory(directory), CALLERS.getCallerClass());
    }

    /**
     * Opens a {@linkplain #local() local session} with the given options. If the options request worker processes, this
     * method blocks until all of them have joined.
     *
     * @param options the options, which override {@code application.conf} and system properties
     * @throws io.akkord.api.SettingsException if an option is out of range
     * @throws io.akkord.cluster.node.NodeStartException if a worker process fails to start
     * @throws io.akkord.persistence.store.JournalUnavailableException if another process is using the directory
     */
    public static Session local(LocalOptions options) {
        return local(options, CALLERS.getCallerClass());
    }

    private static Session local(LocalOptions options, Class<?> program) {
        begin(program);
        ClientArtifact.refuse("Akkord.local()");
        return Nodes.local(options, program);
    }

    /**
     * Opens a session whose runtime lives as long as an existing Akka actor system. For a plain actor system, Akkord
     * starts a {@linkplain #local() local runtime} with the system's {@code akkord} settings. Closing the session does
     * not terminate the actor system.
     *
     * <p>To make the system a cluster node, include {@code akkord/coordinator.conf}, {@code akkord/worker.conf} or
     * {@code akkord/client.conf} in its configuration. The system then joins the addresses in {@code akkord.join},
     * unless it is already a member or has seed nodes.
     *
     * @throws io.akkord.api.SettingsException if a setting of the actor system is invalid
     * @throws io.akkord.api.ClusterUnavailableException if the actor system is not in a cluster and cannot reach one
     */
    public static Session get(ActorSystem<?> system) {
        begin(CALLERS.getCallerClass());
        ClientArtifact.refuse("Akkord.get(system)");
        return Nodes.beside(system);
    }

    /**
     * Connects to a running cluster as a client. The program's jars and class directories are uploaded with its graphs.
     * Workers that lack the classes load the uploaded code if their {@code akkord.allow-code} setting permits it.
     *
     * <pre>{@code
     * try (Session akkord = Akkord.connect("127.0.0.1:2551")) {
     *   System.out.println(akkord.compute(Task.call(String::length, "tea")));
     * }
     * }</pre>
     *
     * <p>Named graphs and graphs started with {@code submit} continue on the cluster after the session is closed.
     *
     * @param coordinators the coordinator addresses as {@code host:port}; omit them to use the setting
     *     {@code akkord.cluster} or the environment variable {@code AKKORD_CLUSTER}
     * @throws io.akkord.api.ClusterUnavailableException if no coordinator is reachable
     * @see #open()
     */
    public static Session connect(String... coordinators) {
        return connect(Arrays.stream(coordinators).map(HostPort::parse).toList(), CALLERS.getCallerClass());
    }

    private static Session connect(List<HostPort> coordinators, Class<?> program) {
        begin(program);
        return ClusterClient.connect(SettingsFiles.load(), coordinators).sessionOf(program);
    }

    /** Keeps the classes that akkord-client lacks out of the outer class, on which reflection would otherwise fail. */
    private static final class Nodes {
        static Session local(LocalOptions options, Class<?> program) {
            Preloader.start();
            return ProgramClasses.startWith(options.instances(), () -> AkkordNode.startLocal(options.load()))
                    .sessionOf(program);
        }

        static Session beside(ActorSystem<?> system) {
            AkkordExtension extension = AkkordExtension.get(system);
            return new OwningSession(() -> extension.access().session(), () -> {});
        }
    }
}
