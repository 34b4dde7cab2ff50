package io.akkord.cluster.postgres;

import io.akkord.api.AkkordException;
import io.akkord.cluster.process.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The MQTT broker Mosquitto on a free port of the loopback interface. It keeps nothing on disk, and ends with this JVM.
 * Not safe for use by several threads.
 */
public final class Mosquitto implements AutoCloseable {

    private final int port = FreePorts.choose(1).getFirst();
    private final ServerFiles files;
    private ServerProcess process;

    private Mosquitto(Path parent, List<String> settings) throws IOException {
        this.files = new ServerFiles(Files.createTempDirectory(parent.toAbsolutePath(), "mosquitto-"));
        List<String> lines = new ArrayList<>(List.of(
                "user " + System.getProperty("user.name"), "set_tcp_nodelay true", "listener " + port + " 127.0.0.1"));
        lines.addAll(settings);
        if (settings.stream().noneMatch(line -> line.startsWith("password_file"))) {
            lines.add("allow_anonymous true");
        }
        Files.write(files.root().resolve("mosquitto.conf"), lines);
        this.process = launch(files, port);
    }

    /** Tells whether the program {@code mosquitto} is on the {@code PATH} or in {@code /usr/sbin}. */
    public static boolean isInstalled() {
        return ServerAccount.program("mosquitto").isPresent();
    }

    /**
     * Checks that the broker can be started.
     *
     * @throws AkkordException that says how to install it
     */
    public static void requireInstalled() {
        if (!isInstalled()) {
            throw new AkkordException("the MQTT broker mosquitto is not on the PATH; install it with"
                    + " `apt-get install mosquitto` or `brew install mosquitto`");
        }
    }

    /**
     * Starts the broker, and waits until it listens. Without a {@code password_file}, it accepts every client.
     *
     * @param parent where it gets a directory for its settings and its log
     * @param settings further lines of {@code mosquitto.conf}
     * @throws AkkordException if it is not installed or does not start
     */
    public static Mosquitto start(Path parent, String... settings) throws IOException {
        requireInstalled();
        return new Mosquitto(parent, List.of(settings));
    }

    private static ServerProcess launch(ServerFiles files, int port) {
        String program = ServerAccount.program("mosquitto").orElseThrow().toString();
        ServerProcess started = ServerProcess.start(
                ServerProcess.endingWithThisJvm(List.of(program, "-c", "mosquitto.conf"), files), files);
        started.awaitReady("Mosquitto", () -> listens(port));
        return started;
    }

    private static boolean listens(int port) {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return socket.isConnected();
        } catch (IOException notYet) {
            return false;
        }
    }

    /** Returns the port on 127.0.0.1. */
    public int port() {
        return port;
    }

    /** Returns the address as {@code HOST:PORT}. */
    public String address() {
        return "127.0.0.1:" + port;
    }

    /** Kills the broker if it runs, and starts it again on the same port, without its sessions. */
    public void restart() {
        close();
        process = launch(files, port);
    }

    @Override
    public void close() {
        process.kill();
    }
}
