package io.akkord.array.internal.store;

import io.akkord.api.GraphId;
import io.akkord.api.GraphNotFoundException;
import io.akkord.api.GraphRejectedException;
import io.akkord.api.GraphStatus;
import io.akkord.api.Results;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.api.internal.CurrentSession;
import io.akkord.api.internal.Recorded;
import io.akkord.api.internal.RuntimeSession;
import io.akkord.api.internal.concurrent.Delays;
import io.akkord.array.internal.commit.ArrayFolder;
import io.akkord.storage.Storage;
import io.akkord.storage.StoredFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Refuses to repeat or resume a named graph that has read array files that have changed since. The tasks name only the
 * files, so a small graph beside the named one notes their versions.
 */
public final class InputVersions {

    static final String UNKNOWN = "unknown";

    /** A task keeps its slot while it waits for the note, which may need that slot. */
    private static final int PATIENCE_SECONDS = 30;

    private InputVersions() {}

    /**
     * Notes the versions before a graph is first submitted, and compares them before it is submitted again. A task does so
     * only once, because its replays are meant to get the earlier result.
     *
     * @return whether the graph is known to exist
     * @throws GraphRejectedException if the files are not known to be those that the graph has read
     */
    public static boolean check(Session session, String graph, Task<?> task) {
        // A workflow that does not record its collections could not tell in a replay that it has looked.
        return !Recorded.cannotRecordCollections()
                && Recorded.value(
                        "the inputs of the graph " + graph,
                        () -> look(RuntimeSession.of(session).unrecorded(), graph, task));
    }

    /** Returns whether a graph is known to exist, for a job whose tasks have the versions of their files. */
    public static boolean isRepeated(Session session, String graph) {
        return !Recorded.cannotRecordCollections()
                && Recorded.mayAdd("the check of the output of " + graph)
                && Recorded.value(
                        "the graph " + graph,
                        () -> exists(RuntimeSession.of(session).unrecorded(), graph));
    }

    private static boolean look(Session session, String graph, Task<?> task) {
        boolean isRepeated = exists(session, graph);
        Sources sources = Sources.of(List.of(task));
        if (!sources.files().isEmpty()) {
            String note = GraphId.of(graph + ".inputs").value();
            if (isRepeated) {
                compare(graph, read(session, note), versionOf(sources));
            } else {
                write(session, note, versionOf(sources));
            }
        }
        return isRepeated;
    }

    /** The note of the output of a deleted graph says nothing about its successor. */
    private static boolean exists(Session session, String graph) {
        boolean exists = state(session, graph).isPresent();
        if (!exists) {
            OutputVersions.forget(session, graph);
        }
        return exists;
    }

    public static GraphRejectedException refusal(String graph, String problem) {
        return new GraphRejectedException(
                "the graph \"" + graph + "\" has the results of an earlier run, but " + problem
                        + "; to run it again, use a new name or delete that graph, and to get its results, call Session.attach");
    }

    /** A note has a digest of all files, and may have a further line with that of each array. */
    private static void compare(String graph, String before, String now) {
        if (before.equals(UNKNOWN) || now.equals(UNKNOWN)) {
            throw refusal(
                    graph,
                    "its array files cannot be compared with those that it has read, because "
                            + (now.equals(UNKNOWN)
                                    ? "they cannot be listed"
                                    : "the graph " + graph + ".inputs has no record of them"));
        }
        if (!before.lines().findFirst().equals(now.lines().findFirst())) {
            Set<String> same = before.lines().collect(Collectors.toSet());
            List<String> others = now.lines()
                    .skip(1)
                    .filter(line -> !same.contains(line))
                    .map(line -> line.split(" ", 2)[1])
                    .limit(3)
                    .toList();
            throw refusal(
                    graph,
                    "its array files have changed"
                            + (same.size() == 1 || others.isEmpty() ? "" : ", such as " + String.join(", ", others)));
        }
    }

    static String read(Session session, String note) {
        if (state(session, note)
                .filter(state -> state == GraphStatus.State.COMPLETED || !state.isFinal())
                .isEmpty()) {
            return UNKNOWN;
        }
        CompletableFuture<String> versions =
                session.attach(note, String.class).result().toCompletableFuture();
        return Results.await(
                CurrentSession.isBound()
                        ? Delays.completeOnTimeout(versions.copy(), UNKNOWN, PATIENCE_SECONDS, TimeUnit.SECONDS)
                        : versions);
    }

    static void write(Session session, String note, String version) {
        try {
            if (state(session, note).filter(GraphStatus.State::isFinal).isPresent()) {
                session.delete(GraphId.of(note));
            }
            Results.await(session.submit(note, Task.literal(version)).status());
        } catch (GraphRejectedException | GraphNotFoundException concurrent) {
            // Another program is starting the same graph. Without any note, the next call is refused.
        }
    }

    static Optional<GraphStatus.State> state(Session session, String graph) {
        try {
            return Optional.of(Results.await(session.attach(graph).status()).state());
        } catch (GraphNotFoundException none) {
            return Optional.empty();
        }
    }

    private static String versionOf(Sources sources) {
        List<String> all = new ArrayList<>();
        StringBuilder each = new StringBuilder();
        try {
            for (ArrayFile source : sources.files()) {
                List<String> versions = versionsOf(source);
                all.addAll(versions);
                each.append('\n').append(digest(versions)).append(' ').append(source);
            }
        } catch (IOException notListable) {
            return UNKNOWN;
        }
        return digest(all) + each;
    }

    private static List<String> versionsOf(ArrayFile source) throws IOException {
        Optional<StoredFile> single = Storage.guarded().find(source.located());
        List<StoredFile> files = single.isPresent()
                ? List.of(single.get())
                : Storage.guarded().files(source.located(), Integer.MAX_VALUE);
        return files.stream()
                .filter(file -> !ArrayFolder.isTemporary(file.name()))
                .map(InputVersions::versionOf)
                .toList();
    }

    static String versionOf(StoredFile file) {
        return file.url() + " " + file.size() + " " + file.version();
    }

    /** Returns a digest of some texts in any order. */
    public static String digest(List<String> versions) {
        String text = versions.stream().sorted().collect(Collectors.joining("\n"));
        return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)).toString();
    }
}
