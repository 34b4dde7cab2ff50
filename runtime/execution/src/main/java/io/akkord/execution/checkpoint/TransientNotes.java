package io.akkord.execution.checkpoint;

import io.akkord.api.GraphId;
import io.akkord.api.internal.ApiAccess;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Which graphs of a coordinator have stored results and no journal that would name them: an empty file each, beside the
 * coordinator's marks. So what a dead coordinator has left can be told from what others store in the same directory.
 */
public final class TransientNotes {

    private static final Logger LOG = LoggerFactory.getLogger(TransientNotes.class);
    private static final String SUFFIX = ".transient";

    private final Path directory;

    /** @param directory of the journal's marks; made with the first note */
    public TransientNotes(Path directory) {
        this.directory = directory;
    }

    /** Notes a graph; where that fails its results stay if this process dies. */
    public void add(GraphId graph) {
        try {
            Files.createDirectories(directory);
            Files.createFile(fileOf(graph));
        } catch (FileAlreadyExistsException e) {
            LOG.debug("{} is noted already", graph);
        } catch (IOException e) {
            LOG.warn("could not record that graph {} has stored results: {}", graph, e.toString());
        }
    }

    /** Forgets a graph whose results are deleted. */
    public void remove(GraphId graph) {
        try {
            Files.deleteIfExists(fileOf(graph));
        } catch (IOException e) {
            LOG.warn("the note {} cannot be deleted: {}", fileOf(graph), e.toString());
        }
    }

    /** Deletes the stored results of all noted graphs; to be called while none of them can run. */
    public void deleteResults(CheckpointStore store) {
        for (GraphId graph : graphs()) {
            store.delete(graph);
            remove(graph);
        }
    }

    private List<GraphId> graphs() {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(SUFFIX))
                    .map(name -> ApiAccess.INSTANCE.graphIdOfKey(name.substring(0, name.length() - SUFFIX.length())))
                    .toList();
        } catch (NoSuchFileException e) {
            return List.of();
        } catch (IOException e) {
            throw new CheckpointException("the notes in " + directory + " cannot be listed: " + e, e);
        }
    }

    private Path fileOf(GraphId graph) {
        return directory.resolve(graph.key() + SUFFIX);
    }
}
