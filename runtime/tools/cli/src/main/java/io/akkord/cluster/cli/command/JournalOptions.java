package io.akkord.cluster.cli.command;

import com.typesafe.config.Config;
import io.akkord.actors.measure.MeasurementFiles;
import io.akkord.api.GraphNotFoundException;
import io.akkord.cluster.check.IgnoredSettings;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.cluster.data.DataDirectories;
import io.akkord.cluster.internal.message.SpellingSuggestion;
import io.akkord.cluster.settings.ConfigLayers;
import io.akkord.cluster.settings.DatabaseSettings;
import io.akkord.cluster.settings.SettingsReader;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.execution.checkpoint.StoreLocation;
import io.akkord.persistence.leveldb.LevelDbFiles;
import io.akkord.persistence.manage.GraphTransfer;
import io.akkord.persistence.manage.Housekeeping;
import io.akkord.persistence.manage.JournalEdit;
import io.akkord.persistence.manage.Restore;
import io.akkord.persistence.postgres.PostgresAccess;
import io.akkord.persistence.postgres.PostgresSnapshots;
import io.akkord.persistence.replay.GraphJournal;
import io.akkord.persistence.replay.LocalSnapshots;
import io.akkord.persistence.replay.RunRecord;
import io.akkord.persistence.replay.StoredEvent;
import io.akkord.persistence.results.PostgresRows;
import io.akkord.persistence.schema.GraphEventSchema;
import io.akkord.persistence.store.GraphHistories;
import io.akkord.persistence.store.StoredSnapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Where a journal lies, and what it is called in there. */
public final class JournalOptions {

    private static final Path HOME = Path.of(".akkord");

    @Option(
            names = "--directory",
            paramLabel = "DIR",
            description = "Uses the journal in this coordinator directory. Default: .akkord or, if you specify a"
                    + " graph, the directory below .akkord/runs that contains it.")
    private @Nullable Path directory;

    @Option(
            names = "--profile",
            split = ",",
            paramLabel = "PROFILE",
            description = "Applies the coordinator's configuration profiles. With the profile postgresql, the command"
                    + " uses the journal in the database.")
    private List<String> profiles = new ArrayList<>();

    @Option(
            names = "--conf",
            paramLabel = "FILE",
            description = "Reads the coordinator's settings from this HOCON file.")
    private @Nullable Path conf;

    @Option(
            names = "--set",
            paramLabel = "KEY=VALUE",
            description = "Overrides one setting. You can repeat this option.")
    private List<String> settings = new ArrayList<>();

    @Option(names = "--json", description = "Prints the output as JSON, with one object per line.")
    private boolean json;

    private boolean isChecked;

    public boolean json() {
        return json;
    }

    List<String> settings() {
        return settings;
    }

    /** Whether a directory or a coordinator's settings are given. */
    public boolean namesJournal() {
        return directory != null || conf != null || !profiles.isEmpty();
    }

    /** Whether the given settings say where the checkpoint store is. */
    public boolean namesCheckpoints() {
        return directory != null
                || written("directory").isPresent()
                || ConfigLayers.writtenText(given(), "akkord.storage.checkpoints")
                        .isPresent();
    }

    /** The journal that should have a graph, if there is any journal; one that was asked for must be there. */
    public Optional<Path> find(String graph) {
        return directory != null || runOf(graph, HOME).isPresent() || Files.isDirectory(HOME.resolve("journal"))
                ? Optional.of(journalOf(graph))
                : Optional.empty();
    }

    /** The journal of a node's directory, or the very directory given. */
    public Path journal() {
        return directory == null
                ? written("storage.journal").map(JournalOptions::journalIn).orElseGet(() -> journalIn(home()))
                : journalIn(directory);
    }

    /** Makes an empty journal where a coordinator with these options would, unless there is one, and makes it private. */
    public void makeJournalIfMissing() {
        try {
            place();
        } catch (GraphNotFoundException none) {
            Path inside = (directory == null ? home() : directory).resolve("journal");
            LevelDbFiles.create(directory == null ? written("storage.journal").orElse(inside) : inside);
        }
        keepPrivate();
    }

    /** What a command adds is private before the first node starts on it. */
    private void keepPrivate() {
        DataDirectories data = DataDirectories.of(coordinator());
        if (database().isEmpty()) {
            data.protectBase(directory == null ? home() : directory);
        }
        directories().forEach(data::create);
        directories().forEach(data::protect);
    }

    private Path home() {
        return written("directory").orElse(HOME);
    }

    /** The journal that should have a graph: that of the run which gave the graph its name, unless one is given. */
    public Path journalOf(String graph) {
        Optional<Path> run = directory == null ? runOf(graph, home()) : Optional.empty();
        return run.map(JournalOptions::journalIn).orElseGet(this::journal);
    }

    /** What the coordinator's settings say, as far as they are given here. */
    private Optional<Path> written(String setting) {
        return ConfigLayers.writtenText(given(), "akkord." + setting).map(Path::of);
    }

    /** A directory of the coordinator: where its settings say, else beside the journal. */
    public Path beside(Path journal, String name) {
        return written("storage." + name)
                .orElseGet(() -> journal.toAbsolutePath().resolveSibling(name));
    }

    /** The journal that a name means: a directory with one, else the journal that should have a graph of that name. */
    public Path journalOfDirectoryOr(String name) {
        Path path = Path.of(name);
        if (directory != null || !Files.isDirectory(path)) {
            return journalOf(name);
        }
        Path inside = path.resolve("journal");
        return Files.isDirectory(inside) || !LevelDbFiles.hasData(path) ? journalIn(path) : path;
    }

    public static Path journalIn(Path node) {
        Path inside = node.resolve("journal");
        if (Files.notExists(inside)) {
            JournalEdit.finish(inside);
        }
        if (Files.isDirectory(inside)) {
            return inside;
        }
        if (Files.exists(node.resolve("CURRENT"))) {
            return node;
        }
        throw new GraphNotFoundException("there is no journal in " + node.toAbsolutePath()
                + "; name the directory of a coordinator with --directory");
    }

    /** Samples name their graphs after the directory of the run, with a number behind if there are several. */
    static Optional<Path> runOf(String graph, Path home) {
        for (String name = graph; !name.isEmpty(); name = name.substring(0, Math.max(0, name.lastIndexOf('-')))) {
            Path run = home.resolve("runs").resolve(name);
            if (Files.isDirectory(run.resolve("journal"))) {
                return Optional.of(run);
            }
        }
        return Optional.empty();
    }

    public GraphJournal open() {
        return open(this::journal);
    }

    /** The journal that should have a graph. */
    public GraphJournal open(String graph) {
        return open(() -> journalOf(graph));
    }

    private GraphJournal open(Supplier<Path> place) {
        Optional<PostgresAccess> database = database();
        return database.isPresent() ? GraphJournal.open(database.get()) : GraphJournal.open(place.get());
    }

    /** The database of the journal; empty if it is in a directory. */
    public Optional<PostgresAccess> database() {
        Config config = coordinator();
        Optional<PostgresAccess> database = DatabaseSettings.readIfUsed(config);
        if (!isChecked) {
            isChecked = true;
            IgnoredSettings.log(IgnoredSettings.ofJournal(config));
        }
        return database;
    }

    /** The settings of the coordinator, as far as they are given here. */
    private Config coordinator() {
        return ConfigLayers.forProfile(given(), "coordinator");
    }

    private Config given() {
        ConfigOptions options = new ConfigOptions().setAll(settings).profiles(profiles);
        if (directory != null) {
            options.option("--directory", "akkord.directory", directory.toString());
        }
        return conf == null ? options.load() : options.load(conf);
    }

    /** Where the stored results of a graph are. */
    public StoreLocation checkpoints(String graph) {
        return database()
                .map(database -> checkpoints(database, false))
                .orElseGet(() -> checkpointsBeside(graph.isEmpty() ? journal() : journalOf(graph)));
    }

    /** Only a command that adds graphs may put the first results into a database. */
    private StoreLocation checkpoints(PostgresAccess database, boolean addsGraphs) {
        return PostgresRows.before(
                SettingsReader.checkpoints(coordinator()),
                database,
                addsGraphs && SettingsReader.hasDefaultStore(given()));
    }

    /** Where the coordinator's settings say that stored results are, else beside the journal. */
    public StoreLocation checkpointsBeside(Path journal) {
        return ConfigLayers.writtenText(given(), "akkord.storage.checkpoints").isPresent()
                ? SettingsReader.checkpoints(coordinator())
                : StoreLocation.of(journal.toAbsolutePath().resolveSibling("checkpoints"));
    }

    /** What the coordinator has kept of the measurements of its nodes; the graph may be empty. */
    public MeasurementFiles measurements(String graph) {
        if (database().isPresent()) {
            return MeasurementFiles.beside((directory == null ? home() : directory).resolve("journal"));
        }
        return MeasurementFiles.beside(graph.isEmpty() ? journal() : journalOf(graph));
    }

    public Path snapshotDirectory(String graph) {
        return beside(journalOf(graph), "snapshots");
    }

    /** Intact snapshots of a graph, the oldest first. */
    public List<StoredSnapshot> snapshots(String graph) throws IOException {
        Optional<PostgresAccess> database = database();
        return database.isPresent()
                ? new PostgresSnapshots(database.get()).of(GraphHistories.idOf(graph))
                : new LocalSnapshots(snapshotDirectory(graph)).of(GraphHistories.idOf(graph));
    }

    /** What gives the space of the journal back. */
    public Housekeeping housekeeping() {
        StoreLocation checkpoints = checkpoints("");
        return database()
                .map(database -> new Housekeeping(database, checkpoints))
                .orElseGet(() -> new Housekeeping(journal(), beside(journal(), "snapshots"), checkpoints));
    }

    /** What takes a graph out of the journal, or puts it in. */
    public GraphTransfer transfer(Supplier<Path> journal, boolean isImport) {
        return database()
                .map(database -> new GraphTransfer(database, checkpoints(database, isImport)))
                .orElseGet(() -> new GraphTransfer(journal.get(), checkpointsBeside(journal.get())));
    }

    /** What puts a backup into the journal, which is made if it is a directory that does not exist. */
    public Restore restore() throws IOException {
        makeJournalIfMissing();
        return database()
                .map(database -> Restore.into(database, checkpoints(database, true)))
                .orElseGet(() -> Restore.into(journal(), checkpoints("")));
    }

    /** The journal in words. */
    public String place() {
        return database()
                .map(PostgresAccess::toString)
                .orElseGet(() -> journal().toString());
    }

    /** What is on this machine's disks of the journal: directories that may or may not be there. */
    public List<Path> directories() {
        Stream<Path> own =
                database().isPresent() ? Stream.empty() : Stream.of(journal(), beside(journal(), "snapshots"));
        return Stream.concat(own, checkpoints("").directory().stream()).toList();
    }

    /** The ids of the graphs in a journal. */
    public static List<String> graphs(GraphJournal journal) {
        return journal.persistenceIds().stream()
                .filter(JournalOptions::isGraph)
                .map(JournalOptions::graphOf)
                .sorted()
                .toList();
    }

    public static boolean isGraph(String persistenceId) {
        return GraphHistories.isGraph(persistenceId);
    }

    /** The persistence id of a graph, whether or not a journal has it. */
    public static String historyOf(String graph) {
        return GraphHistories.idOf(graph);
    }

    public static String graphOf(String persistenceId) {
        return GraphHistories.graphOf(persistenceId).value();
    }

    /**
     * What the events of a graph say of its tasks.
     *
     * @param opened its journal, which is closed
     */
    public static RunRecord runRecord(GraphJournal opened, String graph, Terminal terminal) {
        RunRecord run = new RunRecord();
        try (GraphJournal journal = opened) {
            String id = persistenceId(journal, graph);
            if (!isGraph(id)) {
                throw new GraphNotFoundException(graph + " is not a graph; \"akkord journal list\" shows the graphs");
            }
            journal.forEach(id, GraphEventSchema.INSTANCE, stored -> {
                        requireBegin(graph, stored, run.graph().taskCount() == 0);
                        run.apply(stored);
                    })
                    .ifPresent(damage -> terminal.error(damage.message()));
        }
        return run;
    }

    /**
     * Some questions need a run from its begin on.
     *
     * @param isFirst whether no tasks are known yet
     * @throws GraphNotFoundException if the journal of the graph begins with this event, and it is not the first
     */
    public static void requireBegin(String graph, StoredEvent<GraphEvent> stored, boolean isFirst) {
        if (isFirst && stored.event() instanceof GraphEvent.ResultsCarried) {
            throw new GraphNotFoundException("the journal of graph " + graph + " begins at event " + stored.number()
                    + ": its earlier history was deleted, so the run cannot be analyzed. Raise"
                    + " akkord.journal.keep-events to keep complete histories for analysis");
        }
    }

    /** The name in the journal of a graph, or of anything else that is in there. */
    public static String persistenceId(GraphJournal journal, String name) {
        return journal.persistenceIds().stream()
                .filter(id -> isGraph(id) && graphOf(id).equals(name))
                .findFirst()
                .or(() -> Optional.of(name).filter(journal.persistenceIds()::contains))
                .orElseThrow(() -> new GraphNotFoundException("the journal has no graph \"" + name + "\". "
                        + SpellingSuggestion.to(name, graphs(journal))
                                .map(near -> "Maybe you mean " + near + "; \"akkord journal list\" shows all")
                                .orElse("It has no graphs")));
    }
}
