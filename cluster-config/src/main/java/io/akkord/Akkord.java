package io.akkord;

import akka.actor.typed.ActorSystem;
import io.akkord.api.CurrentSession;
import io.akkord.api.Session;
import io.akkord.cluster.classpath.ClientArtifact;
import io.akkord.cluster.classpath.JacksonVersion;
import io.akkord.cluster.classpath.Preloader;
import io.akkord.cluster.node.AkkordExtension;
import io.akkord.cluster.node.AkkordNode;
import io.akkord.cluster.node.ClusterClient;
import io.akkord.cluster.node.OwningSession;
import io.akkord.cluster.settings.ConfigLayers;
import io.akkord.cluster.settings.HostPort;
import io.akkord.cluster.settings.SettingsFiles;
import io.akkord.execution.inline.InlineSession;
import io.akkord.execution.operation.ProgramClasses;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/**
 * Where a program begins: each method gives a {@link Session}, and the rest of the program is the same whichever it is.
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

    private Akkord() {}

    private static void begin(Class<?> program) {
        JacksonVersion.require();
        ProgramClasses.know(program);
    }

    /**
     * Where the settings say: {@link #connect} if somebody has set {@code akkord.cluster}, in {@code application.conf}, as a system
     * property or by the environment variable {@code AKKORD_CLUSTER}, and else {@link #local()}. A cluster that is named and not
     * reached is an error, never a reason to run here. Within a task it is {@link Session#current()}.
     */
    public static Session open() {
        if (CurrentSession.isBound()) {
            return Session.current();
        }
        return ConfigLayers.namesCluster(SettingsFiles.load())
                ? connect(List.of(), CALLERS.getCallerClass())
                : local(LocalOptions.DEFAULT, CALLERS.getCallerClass());
    }

    /** In the caller's thread, for a debugger: nothing is journaled, and the order is always the same. */
    public static Session inline() {
        begin(CALLERS.getCallerClass());
        return new InlineSession();
    }

    /**
     * One JVM that is the whole cluster, with its journal in {@code ./.akkord}. Graphs that an earlier process left
     * unfinished there wait until they are asked for.
     * A program that forgets to close the session still ends with its main method. Other nodes
     * and clients can reach it only if {@code akkord.port} is set. Within a task it is {@link Session#current()}.
     *
     * @throws io.akkord.persistence.store.JournalUnavailableException if another process has the directory open
     */
    public static Session local() {
        return CurrentSession.isBound() ? Session.current() : local(LocalOptions.DEFAULT, CALLERS.getCallerClass());
    }

    /** As {@link #local()}, with another directory. */
    public static Session local(Path directory) {
        return local(LocalOptions.DEFAULT.withDirectory(directory), CALLERS.getCallerClass());
    }

    /**
     * As {@link #local()}, with a number of threads, or with worker processes: then it returns when all have joined.
     *
     * @throws io.akkord.api.SettingsException if an option is out of its range
     * @throws io.akkord.cluster.node.NodeStartException if a worker process does not start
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
     * For as long as an actor system lives that the program made itself. Beside a plain one runs what {@link #local()} starts,
     * with the system's {@code akkord} settings. For a part in a cluster, include {@code akkord/coordinator.conf}, {@code
     * worker.conf} or {@code client.conf} in the system's configuration: then it joins {@code akkord.join}, unless it is a
     * member already or has seed nodes. Closing the session does not end the system.
     *
     * @throws io.akkord.api.SettingsException if a setting of the system is wrong
     * @throws io.akkord.api.ClusterUnavailableException if the system is in no cluster and finds none
     */
    public static Session get(ActorSystem<?> system) {
        begin(CALLERS.getCallerClass());
        ClientArtifact.refuse("Akkord.get(system)");
        return Nodes.beside(system);
    }

    /**
     * A client of a running cluster. The program's jars and class folders go with its graphs, to workers that lack them
     * and whose {@code akkord.allow-code} lets them in.
     *
     * @param coordinators where coordinators listen, as {@code host:port}; none for the setting {@code akkord.cluster},
     *     which the environment variable {@code AKKORD_CLUSTER} sets
     * @throws io.akkord.api.ClusterUnavailableException if nothing listens there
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
