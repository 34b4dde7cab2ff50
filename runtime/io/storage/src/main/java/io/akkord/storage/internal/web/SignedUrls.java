package io.akkord.storage.internal.web;

import io.akkord.api.internal.Redaction;
import io.akkord.storage.internal.store.Location;
import io.akkord.storage.internal.store.Variables;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * Keeps signed URLs out of graphs, and so out of the journal. A graph gets a stand-in, whose query is a digest of the URL. The
 * process that was given the URL remembers it, and any other looks it up in a file. Safe for use by several threads.
 */
public final class SignedUrls {
    private static final String FILE = "AKKORD_SIGNED_URLS_FILE";
    private static final String MARK = "?akkord-signed=";
    private static final int MAX_REMEMBERED = 100_000;

    /** The URLs by their stand-ins, the one that was given longest ago first. */
    private static final SequencedMap<String, String> KNOWN = new LinkedHashMap<>();

    private SignedUrls() {}

    /**
     * Returns the URL that a graph may hold for a location.
     *
     * @throws IllegalArgumentException if it has a signature, but is not on the web
     */
    public static String storable(Location location) {
        String url = location.url();
        if (location.isLocal() || url.indexOf('?') < 0 || !(isSigned(url) || url.contains(MARK))) {
            return url;
        }
        if (!location.isWeb()) {
            throw new IllegalArgumentException(Redaction.address(url) + " has a signature in its query, which only"
                    + " https: URLs may have; put the credentials of a bucket into the environment of the workers");
        }
        return url.contains(MARK) ? url : remember(url);
    }

    /** Returns a text as it is, unless it is a URL with credentials. Its stand-in then is refused wherever the URL would be. */
    public static String standIn(String text) {
        if (!isSigned(text)) {
            return text;
        }
        try {
            return storable(Location.of(text));
        } catch (IllegalArgumentException refused) {
            return standInOf(text);
        }
    }

    private static boolean isSigned(String url) {
        return !Redaction.credentials(url).equals(url);
    }

    private static String standInOf(String url) {
        return Redaction.credentials(url.split("\\?", 2)[0]) + MARK + Redaction.digest(url);
    }

    private static synchronized String remember(String url) {
        String standIn = standInOf(url);
        KNOWN.putLast(standIn, url);
        if (KNOWN.size() > MAX_REMEMBERED) {
            KNOWN.pollFirstEntry();
        }
        return standIn;
    }

    private static synchronized Optional<String> recall(String standIn) {
        return Optional.ofNullable(KNOWN.get(standIn));
    }

    /** Returns the URL to request for a location. */
    static String original(Location location) throws IOException {
        String url = location.url();
        if (!url.contains(MARK)) {
            return url;
        }
        Optional<String> known = recall(url);
        return known.isPresent() ? known.get() : lookUp(location);
    }

    private static String lookUp(Location standIn) throws IOException {
        Optional<String> file = Variables.OF_PROCESS.first(FILE);
        if (file.isPresent()) {
            try {
                Files.readAllLines(Path.of(file.get())).forEach(line -> standIn(line.strip()));
            } catch (IOException e) {
                // A caller would take a NoSuchFileException to be about the URL.
                throw new AccessDeniedException(standIn.toString(), null, FILE + " cannot be read: " + e);
            }
        }
        return recall(standIn.url())
                .orElseThrow(() -> new AccessDeniedException(
                        standIn.toString(),
                        null,
                        "is a signed URL, which is not stored, and which this process was not given or has dropped after "
                                + MAX_REMEMBERED + " others; on every worker, add it as a line to the file that " + FILE
                                + " names"));
    }
}
