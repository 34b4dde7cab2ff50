package io.akkord.persistence.checkpoint;

import io.akkord.api.GraphId;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The folder of one graph's stored results, to be deleted or renamed. People share directories: what is not recognisably a result of this
 * very graph, by its name and its header, stays, and the folder with it.
 */
record ResultFolder(Path path, GraphId graph) {

    private static final Logger LOG = LoggerFactory.getLogger(ResultFolder.class);
    private static final Pattern NAME = Pattern.compile("(\\d{1,9}|[12]\\d{9})\\.result(\\.[0-9a-f-]{36}\\.tmp)?");

    /** Whether there is a result of the graph, or what a writer that died has left of one. */
    boolean hasResults() throws IOException {
        return read(files -> files.anyMatch(this::isResult));
    }

    private <T> T read(Function<Stream<Path>, T> reader) throws IOException {
        if (!Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
            return reader.apply(Stream.empty());
        }
        try (Stream<Path> files = Files.list(path)) {
            return reader.apply(files);
        }
    }

    /** Whether results of these tasks are there, and each is another one than this. */
    boolean differs(Map<Integer, Integer> digests) {
        List<Boolean> equal = digests.entrySet().stream()
                .flatMap(
                        task -> header(path.resolve(task.getKey() + ".result"))
                                .map(header -> header.digest() == task.getValue())
                                .stream())
                .toList();
        return !equal.isEmpty() && !equal.contains(true);
    }

    void delete() throws IOException {
        if (!Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
            return;
        }
        for (Path result : read(files -> files.filter(this::isResult).toList())) {
            Files.deleteIfExists(result);
        }
        try {
            Files.delete(path);
        } catch (NoSuchFileException e) {
            LOG.debug("somebody else has deleted {}", path);
        } catch (DirectoryNotEmptyException e) {
            if (hasResults()) {
                throw new IOException("results were stored there meanwhile", e);
            }
            LOG.warn("{} stays: it holds what is no result of graph {}", path, graph);
        }
    }

    /** Renames the folder, and says to what. */
    Path setAside() throws IOException {
        for (int i = 1; ; i++) {
            Path aside = path.resolveSibling(path.getFileName() + ".set-aside-" + i);
            if (Files.notExists(aside, LinkOption.NOFOLLOW_LINKS)) {
                return Files.move(path, aside);
            }
        }
    }

    private boolean isResult(Path file) {
        Matcher name = NAME.matcher(file.getFileName().toString());
        return name.matches()
                && (name.group(2) != null
                        || header(file)
                                .filter(header -> header.isOf(graph, (int) Long.parseLong(name.group(1))))
                                .isPresent());
    }

    static Optional<CheckpointHeader> header(Path file) {
        try (InputStream in = Files.newInputStream(file, LinkOption.NOFOLLOW_LINKS)) {
            return CheckpointHeader.read(in.readNBytes(CheckpointHeader.LENGTH));
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
