package io.akkord.storage.internal.testkit;

import java.io.File;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A server in a JVM of its own. It ends with this one, and so do its data. */
public abstract class ServerProcess {
    static final String HOST = "127.0.0.1";

    private static final Duration LONGEST_START = Duration.ofMinutes(2);

    /**
     * The ports lie below those that the system hands out, one of which another process could get while the server starts or is
     * down, and below those that clusters of test processes choose.
     */
    private static final int LOWEST_PORT = 12_000;

    private static final int PORTS = 8_000;
    private static int lastPort = ThreadLocalRandom.current().nextInt(PORTS);

    final Path directory;
    private final List<String> jars;
    private @Nullable Process process;

    ServerProcess(String... artifacts) throws IOException {
        this.jars = Jars.of(artifacts);
        this.directory = Files.createTempDirectory("akkord-store-");
        Runtime.getRuntime().addShutdownHook(new Thread(this::close, "akkord-end-store"));
    }

    /** The main class and its arguments. */
    abstract List<String> program();

    abstract boolean isReady() throws IOException;

    /** Starts it again, with its ports and data, unless it runs; returns when it serves. */
    public final void restart() throws IOException {
        if (process != null && process.isAlive()) {
            return;
        }
        Path log = directory.resolve("log");
        Process started = new ProcessBuilder(command())
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        process = started;
        long begin = System.nanoTime();
        try {
            while (!answers()) {
                if (started.waitFor(100, TimeUnit.MILLISECONDS)
                        || System.nanoTime() - begin > LONGEST_START.toNanos()) {
                    kill();
                    throw new IOException(program() + " did not come up (exit code " + started.exitValue() + "):\n"
                            + Files.readString(log));
                }
            }
        } catch (InterruptedException e) {
            kill();
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
    }

    /** As {@code kill -9}. */
    public final void kill() {
        if (process != null) {
            process.destroyForcibly().onExit().join();
        }
    }

    private void close() {
        kill();
        String kept = System.getProperty(KeptFiles.PROPERTY);
        try {
            if (kept == null) {
                delete(directory);
            } else {
                Files.move(directory, Path.of(kept).resolve(directory.getFileName()));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static void delete(Path tree) throws IOException {
        try (Stream<Path> files = Files.walk(tree)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    /** A port that nobody listens on and that no other server of this JVM was given. */
    static synchronized int freePort() throws IOException {
        for (int tries = 0; ; tries++) {
            lastPort = (lastPort + 1) % PORTS;
            try (ServerSocket socket = new ServerSocket(LOWEST_PORT + lastPort, 1, InetAddress.getLoopbackAddress())) {
                return socket.getLocalPort();
            } catch (BindException taken) {
                if (tries == PORTS) {
                    throw taken;
                }
            }
        }
    }

    static HttpURLConnection request(String url) throws IOException {
        HttpURLConnection request = (HttpURLConnection) URI.create(url).toURL().openConnection();
        request.setReadTimeout((int) LONGEST_START.toMillis());
        return request;
    }

    private boolean answers() {
        try {
            return isReady();
        } catch (IOException e) {
            return false;
        }
    }

    private List<String> command() {
        List<String> path = new ArrayList<>(List.of(directory.toString()));
        path.addAll(jars);
        path.add(Path.of(URI.create(Tether.class
                        .getProtectionDomain()
                        .getCodeSource()
                        .getLocation()
                        .toString()))
                .toString());
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Xmx512m",
                // A server spends most of its short life loading classes.
                "-XX:MetaspaceSize=256m",
                "-XX:+UnlockDiagnosticVMOptions",
                "-XX:-BytecodeVerificationRemote",
                "-Djava.io.tmpdir=" + directory,
                "-cp",
                String.join(File.pathSeparator, path),
                Tether.class.getName()));
        command.addAll(program());
        return command;
    }
}
