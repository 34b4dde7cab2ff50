package io.akkord.cluster.jvm;

import io.akkord.api.Graph;
import io.akkord.api.GraphOptions;
import io.akkord.api.Task;
import io.akkord.api.internal.DaemonThreads;
import io.akkord.core.graph.SegmentCodec;
import io.akkord.core.graph.compiler.GraphCompiler;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.state.GraphState;
import io.akkord.execution.allow.AllowList;
import io.akkord.execution.operation.OperationEncoder;
import io.akkord.execution.value.ValueCodec;
import io.akkord.persistence.schema.CatalogueEventSchema;
import io.akkord.persistence.schema.GraphEventSchema;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Loads classes on another processor before a starting session needs them. A start is one chain of steps, and loading
 * and verifying classes takes nearly half of its time. Nothing waits for this thread or depends on its success.
 *
 * <p>The classes in {@code preloaded.txt} are linked but not initialized. Scala's static initializers have cycles, which
 * can deadlock when two threads enter them.
 */
public final class Preloader {

    private static final AtomicBoolean STARTED = new AtomicBoolean();

    private Preloader() {}

    /** Returns at once. Only the first call in a JVM has an effect, and only with several processors. */
    public static void start() {
        if (Runtime.getRuntime().availableProcessors() > 1 && !STARTED.getAndSet(true)) {
            DaemonThreads.start("akkord-preloader", Preloader::run);
        }
    }

    private static void run() {
        try {
            for (String name : classNames()) {
                link(name);
            }
            Tables.build();
        } catch (IOException | ClassNotFoundException | LinkageError ignored) {
            // If the session needs what is missing, its own thread reports that.
        }
    }

    static List<String> classNames() throws IOException {
        try (InputStream in = Preloader.class.getResourceAsStream("preloaded.txt")) {
            return in == null
                    ? List.of()
                    : new String(in.readAllBytes(), StandardCharsets.UTF_8)
                            .lines()
                            .toList();
        }
    }

    @SuppressWarnings("ReturnValueIgnored") // Reflection on members makes the JVM verify and link the class.
    private static void link(String name) {
        try {
            Class.forName(name, false, Preloader.class.getClassLoader()).getConstructors();
        } catch (ClassNotFoundException | LinkageError ignored) {
            // The program may have another version of a library.
        }
    }

    /** Builds the tables of the codecs and the compiler by using them once. This logs nothing and runs no task. */
    static final class Tables {

        @SuppressWarnings("ReturnValueIgnored") // Only the first call is slow, so the results are not needed.
        static void build() throws ClassNotFoundException {
            CatalogueEventSchema.INSTANCE.types();
            GraphEventSchema.INSTANCE.decode(GraphEventSchema.INSTANCE.encode(new GraphEvent.GraphSealed(0)));
            new GraphState().view();
            ValueCodec codec = new ValueCodec(AllowList.everything(), Preloader.class.getClassLoader());
            GraphCompiler compiler = new GraphCompiler(new OperationEncoder(codec), GraphOptions.DEFAULT);
            SegmentCodec.decode(SegmentCodec.encode(
                    compiler.extend(Graph.of(Task.call(String::length, "")).outputs())));
            Class.forName("io.akkord.execution.value.type.CollectionCoercion");
        }
    }
}
