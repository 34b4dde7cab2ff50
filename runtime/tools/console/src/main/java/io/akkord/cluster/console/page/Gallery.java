package io.akkord.cluster.console.page;

import io.akkord.cluster.cli.output.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The newest images in a folder into which a graph writes. Small files are sent as they are, and others as thumbnails. */
final class Gallery extends SimpleFileVisitor<Path> {

    private static final int SHOWN = 24;
    private static final int MOST_BYTES = 100_000;
    private static final Pattern NAME = Pattern.compile("(?i)[^.].*\\.(png|jpe?g)");

    private static final Thumbnails THUMBNAILS = new Thumbnails();

    private record Found(Path file, FileTime time, long bytes) {}

    private final PriorityQueue<Found> newest = new PriorityQueue<>(Comparator.comparing(Found::time));

    private Gallery() {}

    static List<Json> newest(Path folder) {
        Gallery gallery = new Gallery();
        try {
            Files.walkFileTree(folder, gallery);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return gallery.newest.stream()
                .sorted(Comparator.comparing(Found::time).reversed())
                .flatMap(found -> json(folder.relativize(found.file()).toString(), found))
                .toList();
    }

    @Override
    public FileVisitResult visitFile(Path file, BasicFileAttributes facts) {
        if (facts.isRegularFile()
                && NAME.matcher(String.valueOf(file.getFileName())).matches()) {
            newest.add(new Found(file, facts.lastModifiedTime(), facts.size()));
        }
        if (newest.size() > SHOWN) {
            newest.remove();
        }
        return FileVisitResult.CONTINUE;
    }

    /** The folder may not be there yet, and files are renamed under the look. */
    @Override
    public FileVisitResult visitFileFailed(Path file, IOException gone) {
        return FileVisitResult.CONTINUE;
    }

    private static Stream<Json> json(String name, Found found) {
        boolean isSmall = found.bytes <= MOST_BYTES;
        String type = isSmall && name.toLowerCase(Locale.ROOT).endsWith(".png") ? "png" : "jpeg";
        try {
            Optional<byte[]> content =
                    isSmall ? Optional.of(Files.readAllBytes(found.file)) : THUMBNAILS.of(found.file, found.time);
            return content.stream()
                    .map(Base64.getEncoder()::encodeToString)
                    .map(data -> Json.object().put("name", name).put("data", "data:image/" + type + ";base64," + data));
        } catch (IOException gone) {
            return Stream.empty();
        }
    }
}
