package io.akkord.storage.internal.store;

import io.akkord.api.internal.Surroundings;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** Reports accesses to files to the {@link Surroundings}, in words that are the same in each run of a program. */
public final class AccessPoints {
    /** Matches the ID that a stream draws at its start: the time in base 36, and four hexadecimal digits. */
    public static final String STREAM_ID = "(?<=-)[0-9a-z]{8}[0-9a-f]{4}(?![0-9a-z])";

    /** Only inline sessions need these patterns. */
    private static final class Varying {
        static final Path TEMPORARY =
                Path.of(System.getProperty("java.io.tmpdir")).toAbsolutePath();
        static final Pattern TEMPORARY_FOLDER = Pattern.compile("(?<!\\S)(?:/private)?"
                + spellings(TEMPORARY)
                + "[/\\\\][^/\\\\\\s]+(?:[/\\\\][\\w-]*\\d{12}(?![^/\\\\\\s]))*([/\\\\])?");
        static final Pattern RANDOM_NAME = Pattern.compile("[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}"
                + "|(?<![0-9a-z])(?:[0-9a-f]{8}){2,}(?![0-9a-z])|(?<!\\d)[1-9]\\d{11,}|" + STREAM_ID);

        private static String spellings(Path directory) {
            Location location = Location.of(directory);
            return "(?:" + Pattern.quote(directory.toString()) + "|" + Pattern.quote(location.url()) + "|"
                    + Pattern.quote(location.path()) + ")";
        }
    }

    private AccessPoints() {}

    /** @param verb precedes the location in a report, as in "listing" */
    public static <T> T read(String verb, Location location, Retries.Call<T> call) throws IOException {
        return Surroundings.ofThisThread() == null ? call.call() : access(false, verb, location, call);
    }

    /** Like {@link #read}, for one atomic change. */
    public static <T> T write(String verb, Location location, Retries.Call<T> call) throws IOException {
        return Surroundings.ofThisThread() == null ? call.call() : access(true, verb, location, call);
    }

    /** Leaves out the directories around a test's files, because their number differs between machines. */
    static <T> T lookUp(Location local, Retries.Call<T> call) throws IOException {
        return Surroundings.ofThisThread() == null
                        || !local.canExist()
                        || Varying.TEMPORARY.startsWith(local.toPath().resolveSibling(""))
                ? call.call()
                : access(false, "looking up", local, call);
    }

    /** Returns the verb for an access to the new name. */
    public static String renaming(Location from) {
        return "renaming " + pathOf(from) + " to";
    }

    /** Removes temporary directories from a text, and replaces the random parts of names with asterisks. */
    public static String repeatable(String text) {
        String relative = Varying.TEMPORARY_FOLDER
                .matcher(text)
                .replaceAll(folder -> folder.group(1) == null ? "the temporary directory" : "");
        return Varying.RANDOM_NAME.matcher(relative).replaceAll("*");
    }

    private static <T> T access(boolean isWrite, String verb, Location location, Retries.Call<T> call)
            throws IOException {
        String resource = resourceOf(location);
        Supplier<String> action = () -> repeatable(verb + " " + pathOf(location));
        AtomicBoolean isInCall = new AtomicBoolean();
        Surroundings.Access<T, IOException> access = () -> {
            isInCall.set(true);
            T result = call.call();
            isInCall.set(false);
            return result;
        };
        try {
            return isWrite ? Surroundings.write(resource, action, access) : Surroundings.read(resource, action, access);
        } catch (IOException e) {
            if (isInCall.get() || e instanceof InterruptedIOException) {
                throw e;
            }
            // A disturbance has the type that the store gives to a real outage.
            throw location.isLocal()
                    ? new FileSystemException(location.toString(), null, e.getMessage())
                    : new Unavailable("of " + resource, String.valueOf(e.getMessage()));
        }
    }

    private static String resourceOf(Location location) {
        return switch (location.scheme()) {
            case "file" -> "the file system";
            case "hdfs", "webhdfs", "swebhdfs" -> "HDFS";
            case "http", "https" -> "the website " + location.authority().replaceFirst(":\\d+$", "");
            default -> "the bucket " + repeatable(location.authority());
        };
    }

    private static String pathOf(Location location) {
        if (location.path().isEmpty()) {
            return "/";
        }
        return location.isLocal() ? location.path() : location.path().substring(1);
    }
}
