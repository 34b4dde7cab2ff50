package io.akkord.cluster.sql;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueFactory;
import io.akkord.api.AkkordException;
import io.akkord.api.Session;
import io.akkord.cluster.cli.command.ClusterOptions;
import io.akkord.cluster.cli.command.Connector;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.node.ClusterAccess;
import io.akkord.cluster.temporary.TemporarySessions;
import java.io.IOException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * The session of one command, of which nothing stays. When the process is told to end, the command's thread is interrupted and waited
 * for: so it cancels its graph and takes back its half-written file, while the session is still there.
 */
public final class CommandSession implements AutoCloseable {

    private static final String DIRECTORY = "akkord.directory";

    /** A thread that writes to a full pipe takes no notice of an interrupt. */
    private static final int PATIENCE_SECONDS = 3;

    private final Thread command = Thread.currentThread();
    private final Thread hook = new Thread(this::endWithTheProcess, "akkord-sql-end");
    private final CountDownLatch closed = new CountDownLatch(1);
    private volatile Runnable end = () -> {};
    private volatile boolean isEnding;

    private CommandSession() {
        Runtime.getRuntime().addShutdownHook(hook);
    }

    /** What a command does in its session. */
    public interface Work {
        void run(Session session) throws IOException;
    }

    /** Gives the exit code. What fails after the process was told to end needs no message. */
    public static int run(ClusterOptions options, Connector connector, Work work) throws IOException {
        return run(session -> session.open(options, connector), work);
    }

    /** As {@link #run(ClusterOptions, Connector, Work)}, without a node unless there is a cluster or a setting. */
    static int runQueries(ClusterOptions options, Connector connector, Work work) throws IOException {
        return options.addresses().isEmpty() && options.properties().isEmpty() && !TemporarySessions.mayHaveSettings()
                ? run(session -> session.own(EarlySession.take()), work)
                : run(options, connector, work);
    }

    private static int run(Function<CommandSession, Session> opener, Work work) throws IOException {
        try (CommandSession session = new CommandSession()) {
            try {
                work.run(opener.apply(session));
                return ExitCode.OK;
            } catch (AkkordException failed) {
                if (session.isEnding) {
                    return ExitCode.INTERRUPTED;
                }
                throw failed;
            }
        }
    }

    /** On the cluster, if one is named; else in this JVM, with a journal in a temporary folder. */
    private Session open(ClusterOptions options, Connector connector) {
        Config config = options.config().withValue("akka.jvm-shutdown-hooks", ConfigValueFactory.fromAnyRef(false));
        if (!options.addresses().isEmpty()) {
            ClusterAccess cluster = connector.connect(config, options.addresses());
            end = cluster::close;
            return cluster.session();
        }
        return own(TemporarySessions.onNode(config, options.properties().containsKey(DIRECTORY)));
    }

    private Session own(Session session) {
        end = session::close;
        return session;
    }

    private void endWithTheProcess() {
        isEnding = true;
        command.interrupt();
        try {
            if (!closed.await(PATIENCE_SECONDS, TimeUnit.SECONDS)) {
                close();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public synchronized void close() {
        if (closed.getCount() == 0) {
            return;
        }
        // An interrupt has done its work by now, and would keep the node from ending in order.
        Thread.interrupted();
        try {
            end.run();
        } finally {
            closed.countDown();
        }
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException runsAlready) {
            // It finds all done.
        }
    }
}
