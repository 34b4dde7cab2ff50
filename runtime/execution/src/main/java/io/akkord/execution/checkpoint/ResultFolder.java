package io.akkord.execution.checkpoint;

import io.akkord.api.GraphId;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The folder of one graph's stored results. People share directories: what is not recognisably a result of this very graph, by its
 * name and its header, is not deleted, and neither is the folder then. A graph's key has no separators and does not begin with
 * a dot, so it stays within the store.
 */
record ResultFolder(ResultFiles files, GraphId graph) {

    private static final Logger LOG = LoggerFactory.getLogger(ResultFolder.class);
    private static final Pattern NAME = Pattern.compile("(\\d{1,9}|[12]\\d{9})\\.result(\\.[0-9a-f-]{36}\\.tmp)?");

    /** As {@link ResultFiles} name it. */
    String fileOf(int task) {
        if (task < 0) {
            throw new IllegalArgumentException("the task is " + task + "; task numbers are not negative");
        }
        return within(task + ".result");
    }

    private String within(String name) {
        return graph.key() + "/" + name;
    }

    /** Whether there is a result of the graph, or what a writer that died has left of one. */
    boolean hasResults() throws IOException {
        return !rows().isEmpty() || files.outside().names(graph.key()).stream().anyMatch(this::isResult);
    }

    /** Nobody else writes to the database, so the headers of its files need no check. */
    private List<String> rows() {
        return files.database().map(rows -> rows.names(graph.key())).orElse(List.of());
    }

    /** Whether results of these tasks are there, and each is another one than this. */
    boolean differs(Map<Integer, Integer> digests) {
        List<Boolean> equal = digests.entrySet().stream()
                .flatMap(task -> header(task.getKey()).map(header -> header.digest() == task.getValue()).stream())
                .toList();
        return !equal.isEmpty() && !equal.contains(true);
    }

    /** Is asked immediately before each file is deleted. */
    interface Permission {
        boolean holds() throws IOException;
    }

    void delete(IntPredicate numbers, Permission permission) throws IOException {
        deleteEach(
                files.outside(),
                files.outside().names(graph.key()),
                file -> isAmong(file, numbers) && isResult(file),
                permission);
        deleteEach(files, rows(), file -> isAmong(file, numbers), permission);
    }

    private static boolean isAmong(String file, IntPredicate numbers) {
        Matcher name = NAME.matcher(file);
        return name.matches() && numbers.test((int) Long.parseLong(name.group(1)));
    }

    private void deleteEach(ResultFiles from, List<String> names, Predicate<String> goes, Permission permission)
            throws IOException {
        for (String file : names) {
            if (goes.test(file)) {
                if (!permission.holds()) {
                    return;
                }
                from.delete(within(file));
            }
        }
    }

    void delete() throws IOException {
        deleteEach(files.outside(), files.outside().names(graph.key()), this::isResult, () -> true);
        files.database().ifPresent(rows -> rows.deleteFolder(graph.key()));
        if (!files.deleteIfEmpty(graph.key())) {
            if (hasResults()) {
                throw new IOException("results were stored there meanwhile");
            }
            LOG.warn("the result directory of graph {} was not deleted, because it contains unrelated files", graph);
        }
    }

    /** Renames the folder, and says to what. */
    String setAside() throws IOException {
        for (int i = 1; ; i++) {
            String aside = graph.key() + ".set-aside-" + i;
            if (files.rename(graph.key(), aside)) {
                return aside;
            }
        }
    }

    private boolean isResult(String file) {
        Matcher name = NAME.matcher(file);
        return name.matches()
                && (name.group(2) != null
                        || header(files.outside(), within(file))
                                .filter(header -> header.isOf(graph, (int) Long.parseLong(name.group(1))))
                                .isPresent());
    }

    Optional<CheckpointHeader> header(int task) {
        return header(files, fileOf(task));
    }

    private static Optional<CheckpointHeader> header(ResultFiles files, String file) {
        try {
            return CheckpointHeader.read(files.head(file, CheckpointHeader.LENGTH));
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
