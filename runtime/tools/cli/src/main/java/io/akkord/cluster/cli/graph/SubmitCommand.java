package io.akkord.cluster.cli.graph;

import com.typesafe.config.ConfigFactory;
import io.akkord.api.GraphId;
import io.akkord.api.GraphStatus;
import io.akkord.api.SettingsException;
import io.akkord.cluster.cli.command.ClusterOptions;
import io.akkord.cluster.cli.command.CommandContext;
import io.akkord.cluster.cli.command.UserClasses;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.cli.output.Json;
import io.akkord.cluster.node.ClusterAccess;
import io.akkord.cluster.node.SubmittedGraphs;
import io.akkord.cluster.settings.HostPort;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs a user's program here, connected to a cluster. */
@Command(
        name = "submit",
        description = {
            "Runs a program from a jar against a cluster.",
            "The main method runs in this command's JVM, where Akkord.connect() connects to the selected" + " cluster.",
            "The jars are sent to workers that do not have them, provided that akkord.allow-code lets them accept code"
                    + " from clients."
        })
public final class SubmitCommand implements Callable<Integer> {

    private static final Duration FOREVER = Duration.ofDays(365);

    private final CommandContext context;

    @Mixin
    private final ClusterOptions cluster = new ClusterOptions();

    @Parameters(index = "0", paramLabel = "JAR", description = "Names the jar that contains the program.")
    @SuppressWarnings("NullAway.Init") // set by picocli
    private Path jar;

    @Parameters(
            index = "1..*",
            paramLabel = "ARG",
            description = "Passes these arguments to the main method. Write the program's arguments after a double"
                    + " dash (--).")
    private List<String> arguments = new ArrayList<>();

    @Option(
            names = "--main",
            paramLabel = "CLASS",
            description = "Sets the main class. Default: the main class in the jar's manifest.")
    private @Nullable String mainClass;

    @Option(
            names = "--classpath",
            split = "[:;]",
            paramLabel = "JAR",
            description = "Adds jars that the program depends on.")
    private List<Path> classpath = new ArrayList<>();

    @Option(
            names = "--wait",
            description = "Waits for the submitted graphs after the main method returns. The exit code reports their"
                    + " outcome.")
    private boolean wait;

    public SubmitCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        if (!Files.isRegularFile(jar)) {
            throw new SettingsException("there is no jar " + jar);
        }
        ClassLoader classes = UserClasses.loader(
                Stream.concat(Stream.of(jar), classpath.stream()).toList());
        Thread.currentThread().setContextClassLoader(classes);
        Method main = mainMethod(classes);
        leadToCluster();
        SubmittedGraphs.watch();
        run(main);
        List<GraphId> graphs = SubmittedGraphs.all();
        return wait ? waitFor(graphs) : name(graphs);
    }

    /** Also an error of the program is reported, as the cause of an exception. */
    private void run(Method main) throws IllegalAccessException, InvocationTargetException {
        try {
            main.invoke(null, (Object) arguments.toArray(new String[0]));
        } catch (Error e) {
            throw new InvocationTargetException(e);
        }
    }

    /** The program finds the cluster, and its certificates, by settings as any program does. */
    private void leadToCluster() {
        if (!cluster.addresses().isEmpty()) {
            System.setProperty(
                    "akkord.cluster",
                    cluster.addresses().stream().map(HostPort::toString).collect(Collectors.joining(",")));
        }
        cluster.properties().forEach(System::setProperty);
        ConfigFactory.invalidateCaches();
    }

    private Method mainMethod(ClassLoader classes) throws IOException {
        String name = mainClass != null ? mainClass : mainOfManifest();
        try {
            Method main = Class.forName(name, false, classes).getMethod("main", String[].class);
            if (!Modifier.isStatic(main.getModifiers())) {
                throw new NoSuchMethodException(name);
            }
            // As for java itself, the class need not be public.
            main.setAccessible(true);
            return main;
        } catch (ClassNotFoundException e) {
            throw new SettingsException("there is no class " + name + " in " + jar
                    + "; give the main class with --main, and further jars with --classpath");
        } catch (NoSuchMethodException e) {
            throw new SettingsException("class " + name + " has no method public static void main(String[])");
        } catch (LinkageError e) {
            throw new SettingsException("class " + name + " cannot be loaded: " + e
                    + ". Build it for Java " + Runtime.version().feature()
                    + " or older, and give the jars that it needs with --classpath");
        }
    }

    private String mainOfManifest() throws IOException {
        try (JarFile file = new JarFile(jar.toFile())) {
            Manifest manifest = file.getManifest();
            String name = manifest == null ? null : manifest.getMainAttributes().getValue(Attributes.Name.MAIN_CLASS);
            if (name == null) {
                throw new SettingsException("the manifest of " + jar + " names no main class; give it with --main");
            }
            return name;
        }
    }

    private int name(List<GraphId> graphs) {
        for (GraphId graph : graphs) {
            if (cluster.json()) {
                context.terminal().data(Json.object().put("graph", graph.value()));
            } else {
                context.terminal().say("submitted " + graph + "   next: akkord wait " + graph);
            }
        }
        return ExitCode.OK;
    }

    private int waitFor(List<GraphId> graphs) throws Exception {
        int code = ExitCode.OK;
        try (ClusterAccess access = cluster.connect(context)) {
            for (GraphId graph : graphs) {
                GraphStatus status = GraphWait.forEnd(access, graph, FOREVER, context.terminal());
                if (cluster.json()) {
                    context.terminal().data(StatusView.json(status));
                } else {
                    context.terminal().say(StatusView.text(status));
                }
                code = Math.max(code, StatusView.exitCode(status));
            }
        }
        return code;
    }
}
