package io.akkord.persistence.manage;

import io.akkord.api.GraphId;
import io.akkord.api.internal.ApiAccess;
import io.akkord.execution.checkpoint.CheckpointException;
import io.akkord.execution.checkpoint.CheckpointStore;
import io.akkord.execution.checkpoint.StoreLocation;
import java.io.IOException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The stored results of a graph that leaves a journal. They go once the journal is without it: until then a small file in the
 * new journal names them, as nothing else would if the change is broken off there.
 *
 * @param checkpoints where the stored results of all graphs are
 */
public record StoredResults(StoreLocation checkpoints, GraphId graph) {

    private static final Logger LOG = LoggerFactory.getLogger(StoredResults.class);
    private static final String FILE = "akkord-results";

    /** Lines of a graph and the place. */
    static void writeAll(List<StoredResults> all, Path journal) throws IOException {
        List<String> lines = all.stream()
                .map(each -> each.graph.key() + " " + URLEncoder.encode(each.checkpoints.url(), StandardCharsets.UTF_8))
                .toList();
        Files.write(journal.resolve(FILE), lines);
        try (FileChannel file = FileChannel.open(journal.resolve(FILE), StandardOpenOption.WRITE)) {
            file.force(true);
        }
    }

    /** Deletes what a new journal names; older ones name nothing. */
    static void deleteAll(Path journal) throws IOException {
        Path file = journal.resolve(FILE);
        if (Files.notExists(file)) {
            return;
        }
        List<StoredResults> all = new ArrayList<>();
        for (String line : Files.readAllLines(file)) {
            String[] words = line.split(" ");
            all.add(new StoredResults(
                    new StoreLocation(URLDecoder.decode(words[1], StandardCharsets.UTF_8)),
                    ApiAccess.INSTANCE.graphIdOfKey(words[0])));
        }
        all.forEach(StoredResults::delete);
        Files.delete(file);
    }

    /** A disk that refuses costs space, and holds nobody up. */
    void delete() {
        try {
            new CheckpointStore(checkpoints).delete(graph);
        } catch (CheckpointException e) {
            LOG.warn("{}; delete them by hand", e.getMessage());
        }
    }
}
