package io.akkord.storage.store;

import io.akkord.api.TaskEnvironment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Decides which local files the tasks of arrays and images may reach. They obey {@code akkord.files.allow}, but all local files
 * are open to them while that list is empty, because clusters that run only these tasks never had to set it.
 */
public final class LocalAccess {
    private static final System.Logger LOG = System.getLogger(LocalAccess.class.getName());

    /** A worker holds one as soon as it has logged the warning. */
    private record Warned() implements AutoCloseable {
        @Override
        public void close() {}
    }

    private LocalAccess() {}

    public static Guard guard() {
        TaskEnvironment worker = TaskEnvironment.current();
        if (!worker.allowedFiles().isEmpty()) {
            return new Guard(worker.allowedFiles());
        }
        worker.shared(Warned.class, () -> {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "akkord.files.allow is empty, so arrays and images may read and write every local file of this"
                            + " worker. Set it to the directories that they need, or to * to allow all files"
                            + " without this warning.");
            return new Warned();
        });
        return new Guard(List.of("*"));
    }

    /** Returns a path for a caller that opens it directly, or throws if the task may not reach it. */
    public static Path checked(Path file) throws IOException {
        Guard guard = guard();
        if (!guard.allowed().contains("*")) {
            guard.check(Location.of(real(file.toAbsolutePath())));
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
}
