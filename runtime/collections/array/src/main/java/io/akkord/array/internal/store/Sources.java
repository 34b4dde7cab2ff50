package io.akkord.array.internal.store;

import io.akkord.api.Task;
import io.akkord.api.internal.Recorded;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The files that tasks read. An array must not be saved over them: each file is read when its task runs, so some would
 * have new content by then.
 */
public record Sources(Set<ArrayFile> files) {

    private static final String NUMBERED = "\\d+\\.npy";

    /** Those of the tasks and of all that they need. */
    public static Sources of(Collection<? extends Task<?>> tasks) {
        Set<ArrayFile> files = new LinkedHashSet<>();
        Set<Task<?>> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        Deque<Task<?>> open = new ArrayDeque<>(tasks);
        while (!open.isEmpty()) {
            Task<?> task = open.pop();
            if (seen.add(task)) {
                open.addAll(task.inputs());
                if (task.literalValue().orElse(null) instanceof StoredPart part) {
                    files.add(ArrayFile.of(part.path()));
                }
            }
        }
        return new Sources(files);
    }

    /** Throws if a stack that is saved in the directory would replace one of them. */
    public void refuseStack(ArrayFile directory) {
        refuse(directory, file -> isOfStack(file, directory));
    }

    private static boolean isOfStack(ArrayFile file, ArrayFile directory) {
        Path path = file.path().orElse(null);
        Path folder = directory.path().orElse(null);
        if (path == null || folder == null) {
            return file.url().matches(Pattern.quote(directory.url() + "/") + NUMBERED);
        }
        return Stream.of(path, ArrayFile.real(path))
                .anyMatch(
                        place -> place.getFileName().toString().matches(NUMBERED) && isSame(place.getParent(), folder));
    }

    /** Throws if an array that is saved in the directory would replace chunks of one of them. */
    public void refuseZarr(ArrayFile directory) {
        refuse(directory, file -> overlap(file, directory));
    }

    private static boolean overlap(ArrayFile file, ArrayFile directory) {
        Path path = file.path().orElse(null);
        Path folder = directory.path().orElse(null);
        if (path == null || folder == null) {
            String read = file.url() + "/";
            String written = directory.url() + "/";
            return written.startsWith(read) || (read.startsWith(written) && !read.endsWith(".npy/"));
        }
        return Files.isDirectory(path) && (isWithin(path, folder) || isWithin(folder, path));
    }

    /** The verdict depends on which files exist, so it is recorded for a replay, which may find other files. */
    private void refuse(ArrayFile directory, Predicate<ArrayFile> isReplaced) {
        Recorded.value("the check of the destination " + directory.url(), () -> {
            for (ArrayFile file : files) {
                if (isReplaced.test(file)) {
                    throw refused(file, directory);
                }
            }
            return true;
        });
    }

    private static IllegalArgumentException refused(ArrayFile source, ArrayFile directory) {
        return new IllegalArgumentException("the array is read from " + source + ", which saving it in " + directory
                + " would destroy; save it in another directory");
    }

    /** Whether a path leads into a directory, through whatever links. */
    private static boolean isWithin(Path path, Path directory) {
        for (Path at = ArrayFile.real(path); at != null; at = at.getParent()) {
            if (isSame(at, directory)) {
                return true;
            }
        }
        return false;
    }

    private static boolean isSame(@Nullable Path one, Path other) {
        try {
            return one != null && Files.exists(one) && Files.exists(other) && Files.isSameFile(one, other);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot compare " + one + " with " + other, e);
        }
    }
}
