package io.akkord;

import com.typesafe.config.Config;
import io.akkord.api.Experimental;
import io.akkord.api.GraphId;
import io.akkord.cluster.classpath.JacksonVersion;
import io.akkord.cluster.settings.ConfigLayers;
import io.akkord.cluster.settings.DatabaseSettings;
import io.akkord.cluster.settings.SettingsReader;
import io.akkord.execution.instance.NamedInstances;
import io.akkord.execution.instance.ProgramInstances;
import io.akkord.persistence.check.JournalReplayCheck;
import io.akkord.persistence.replay.GraphJournal;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Checks in a test whether the code on the class path can continue the open workflows of a journal or of exports. It replays their
 * workflow methods in the calling thread, as a worker would after a deploy. It runs no step and changes no journal.
 *
 * <pre>{@code
 * WorkflowReplayer.create().replayExports(List.of(Path.of("order-7.akkord"))).requirePassed();
 * }</pre>
 *
 * <p>The command {@code akkord replay-check} does the same. Instances are immutable and thread-safe.
 */
@Experimental
public final class WorkflowReplayer {

    /**
     * Describes why a graph would stop, or why the check cannot tell whether it would.
     *
     * @param graph the open graph
     * @param task the key of the affected task, or an empty string if the history cannot be read
     * @param reason one of {@code diverges}, {@code throws}, {@code missing-code}, {@code undecodable}, {@code changed-code} and
     *     {@code cannot-tell}
     * @param message the cause, in words
     */
    @Experimental
    public record Problem(GraphId graph, String task, String reason, String message) {}

    /**
     * Holds the outcome of a check.
     *
     * @param checked the number of open graphs that were checked
     * @param problems what would stop them, which is empty if all would go on
     */
    @Experimental
    public record Report(int checked, List<Problem> problems) {

        /** Creates a report with an unmodifiable copy of the problems. */
        public Report {
            problems = List.copyOf(problems);
        }

        /**
         * Returns normally if every open graph would go on.
         *
         * @throws AssertionError listing the problems, including those of which the check cannot tell
         */
        public void requirePassed() {
            if (!problems.isEmpty()) {
                throw new AssertionError("the replay check of " + checked + " open graphs has found these problems:"
                        + problems.stream()
                                .map(each -> "\n  " + each.graph() + ": " + each.reason() + ": " + each.message())
                                .collect(Collectors.joining()));
            }
        }
    }

    private final ClassLoader classes;
    private final NamedInstances instances;

    private WorkflowReplayer(ClassLoader classes, NamedInstances instances) {
        this.classes = classes;
        this.instances = instances;
    }

    /** Returns a replayer that uses the classes of the calling thread's context class loader. */
    public static WorkflowReplayer create() {
        JacksonVersion.require();
        ClassLoader context = Thread.currentThread().getContextClassLoader();
        return new WorkflowReplayer(
                context == null ? WorkflowReplayer.class.getClassLoader() : context, new NamedInstances());
    }

    /**
     * Returns a copy that has an object whose methods are workflows or steps, like {@link LocalOptions#withInstance}. The
     * methods of steps are looked up, but not called.
     *
     * @throws IllegalArgumentException if the name is blank, or if the name or the object is already registered
     * @throws IllegalStateException if this replayer has the beans of a Spring context
     */
    @SuppressWarnings("ReferenceEquality")
    public WorkflowReplayer withInstance(String name, Object instance) {
        if (ProgramInstances.of(classes) != NamedInstances.NONE) {
            throw new IllegalStateException(
                    "this replayer has the instances of an application already; register \"" + name + "\" there");
        }
        return new WorkflowReplayer(classes, instances.with(name, instance));
    }

    /**
     * Checks all open graphs of the journal that a session with these options would use, which is a directory or a PostgreSQL
     * database. Only the settings of the options count, and not their instances.
     *
     * @throws AkkordException if the journal does not exist, cannot be read, or is a directory that another session has open
     */
    public Report replayJournal(LocalOptions options) {
        Config settings = ConfigLayers.forProfile(options.load(), "coordinator");
        return replay(check -> {
            try (GraphJournal journal = DatabaseSettings.readIfUsed(settings)
                    .map(GraphJournal::open)
                    .orElseGet(() -> GraphJournal.open(Path.of(settings.getString("akkord.storage.journal"))))) {
                check.of(journal, Optional.of(SettingsReader.checkpoints(settings)));
            }
        });
    }

    /**
     * Checks the graphs in files that {@code akkord journal export} has written. Graphs that have ended are skipped.
     *
     * @throws AkkordException if a file is missing or damaged
     */
    public Report replayExports(Collection<Path> files) {
        return replay(check -> files.forEach(check::ofExport));
    }

    private Report replay(Consumer<JournalReplayCheck> reading) {
        JournalReplayCheck check = new JournalReplayCheck(
                instances.isEmpty() ? classes : new WithInstances(classes, instances), any -> true);
        reading.accept(check);
        return new Report(
                check.graphs(),
                check.obstacles().stream()
                        .map(each -> new Problem(
                                each.graph(), each.task(), each.reason().code(), each.message()))
                        .toList());
    }

    /** Unlike the loader of a session, it does not fall back on other programs in this JVM, which may have the old code. */
    private static final class WithInstances extends ClassLoader implements ProgramInstances.Source {
        private final ProgramInstances instances;

        WithInstances(ClassLoader classes, ProgramInstances instances) {
            super(classes);
            this.instances = instances;
        }

        @Override
        public ProgramInstances instances() {
            return instances;
        }
    }
}
