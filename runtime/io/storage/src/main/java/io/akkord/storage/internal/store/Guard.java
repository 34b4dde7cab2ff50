package io.akkord.storage.internal.store;

import io.akkord.api.internal.Redaction;
import io.akkord.api.internal.WorkerEnvironment;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** Keeps access below the folders and URLs of {@code akkord.files.allow}; {@code *} stands for all. */
public record Guard(List<String> allowed) {
    /** What some web servers take for a way up: encoded separators, twice encoded text, parameters after dots. */
    private static final Pattern AMBIGUOUS = Pattern.compile("(?i)%(2f|5c|25|00|c0|c1|u)|\\\\|/\\.\\.");

    /** A location is not among those that are allowed. */
    public static final class Outside extends AccessDeniedException {
        private Outside(Location location, String reason) {
            super(location.toString(), null, reason);
        }
    }

    public Guard {
        allowed = List.copyOf(allowed);
    }

    /** Gives back what is allowed. */
    public Location check(Location location) throws IOException {
        if (!allows(location)) {
            throw new Outside(
                    location,
                    "is, or leads, outside the locations that this worker may read and write, "
                            + allowed.stream().map(Redaction::value).toList()
                            + "; add its directory to akkord.files.allow on the workers");
        }
        return location;
    }

    /** Returns a path for a caller that opens it directly, or throws if the current task may not reach it. */
    public static Path checked(Path file) throws IOException {
        List<String> allowed = WorkerEnvironment.current().allowedFiles();
        if (!allowed.contains("*")) {
            new Guard(allowed).check(Location.of(real(file.toAbsolutePath())));
        }
        return AccessPoints.read("reading", Location.of(file), () -> file);
    }

    /** Two dots after a link lead out of the link's target, so they must not be resolved as text. */
    private static Path real(Path file) throws IOException {
        Path parent = file.getParent();
        return parent == null || Files.exists(file)
                ? file.toRealPath()
                : real(parent).resolve(file.getFileName());
    }

    public boolean allows(Location location) throws IOException {
        if (allowed.contains("*")) {
            return true;
        }
        Location real = LocalStore.real(location);
        for (String url : allowed) {
            Location root = LocalStore.real(Location.of(url));
            if (covers(root, real) || (root.hasEmptyName() && covers(root.withSingleSlashes(), real))) {
                return true;
            }
        }
        return false;
    }

    private static boolean covers(Location root, Location location) {
        return root.contains(location) && !mayLeave(root, location);
    }

    private static boolean mayLeave(Location root, Location below) {
        return root.isWeb()
                && !root.path().isEmpty()
                && AMBIGUOUS.matcher(below.path()).find(root.path().length());
    }
}
