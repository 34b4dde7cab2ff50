package io.akkord.cluster.node;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigParseOptions;
import io.akkord.cluster.check.IgnoredSettings;
import io.akkord.cluster.jvm.Interruption;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/**
 * A worker process of a program that is its own cluster. Its settings are the first line of its standard input, where no other
 * account can read them. It ends with that input, which the operating system closes however the program ends.
 */
final class WorkerMain {

    /** The line on standard error that says that it has joined. */
    static final String READY = "akkord: the worker is ready";

    private WorkerMain() {}

    @SuppressWarnings("SystemOut") // The program reads it.
    public static void main(String[] args) {
        // Ctrl-C reaches the program too, which reports it.
        Interruption.watch(line -> {});
        BufferedReader program = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        System.setIn(InputStream.nullInputStream());
        AtomicReference<AkkordNode> started = new AtomicReference<>();
        try {
            Config settings = ConfigFactory.parseString(
                    program.readLine(), ConfigParseOptions.defaults().setOriginDescription(IgnoredSettings.PASSED_ON));
            new Thread(() -> endWith(program, started), "akkord-program-watch").start();
            AkkordNode node = AkkordNode.start(settings, "worker");
            started.set(node);
            System.err.println(READY);
            node.ended().toCompletableFuture().join();
            node.close();
        } catch (IOException | RuntimeException | LinkageError e) {
            System.err.println("akkord: a worker process is exiting: " + e);
        } finally {
            Runtime.getRuntime().halt(1);
        }
    }

    private static void endWith(BufferedReader program, AtomicReference<AkkordNode> started) {
        try {
            program.transferTo(Writer.nullWriter());
            Optional.ofNullable(started.get()).ifPresent(AkkordNode::release);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            Runtime.getRuntime().halt(0);
        }
    }
}
