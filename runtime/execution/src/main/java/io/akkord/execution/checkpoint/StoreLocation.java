package io.akkord.execution.checkpoint;

import io.akkord.execution.rows.StoreDatabase;
import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The location of the checkpoint store, which is a directory or the URL of a folder.
 *
 * @param url of a directory its absolute path
 * @param database the way to the files that the journal's database may hold instead; null if it cannot hold any
 */
public record StoreLocation(String url, @Nullable StoreDatabase database) {

    private static final Pattern URL = Pattern.compile("(?s)[a-zA-Z][a-zA-Z0-9+-]+://.*");

    public StoreLocation(String url) {
        this(url, null);
    }

    public StoreLocation with(StoreDatabase rows) {
        return new StoreLocation(url, rows);
    }

    public static StoreLocation of(Path directory) {
        return new StoreLocation(directory.toAbsolutePath().normalize().toString());
    }

    /**
     * A place as people write it.
     *
     * @throws IllegalArgumentException if it is neither a path nor a URL
     */
    public static StoreLocation of(String text) {
        if (text.regionMatches(true, 0, "file:/", 0, 6)) {
            return of(Path.of(URI.create(text.replace(" ", "%20"))));
        }
        return URL.matcher(text).matches()
                ? new StoreLocation(text.replaceFirst("(?<=[^/:])/+$", ""))
                : of(Path.of(text));
    }

    /** Empty unless it is in this machine's file system. */
    public Optional<Path> directory() {
        return URL.matcher(url).matches() ? Optional.empty() : Optional.of(Path.of(url));
    }

    /** The path or URL of something in it. */
    public String resolve(String relative) {
        return directory().map(path -> path.resolve(relative).toString()).orElseGet(() -> url + "/" + relative);
    }

    @Override
    public String toString() {
        return url;
    }

    /** Two ways to the database do not make two locations. */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof StoreLocation location && url.equals(location.url);
    }

    @Override
    public int hashCode() {
        return url.hashCode();
    }
}
