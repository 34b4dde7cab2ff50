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
import io.akkord.array.internal.commit.ArrayFolder;
import io.akkord.storage.Storage;
import io.akkord.storage.StoredFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Warns if a named graph has read array files that have changed since. The tasks name only the files, so a small graph
 * beside the named one notes their versions.
 */
public final class InputVersions {

    private static final System.Logger LOG = System.getLogger("io.akkord.array");
    private static final String UNKNOWN = "unknown";

    private InputVersions() {}

    /**
     * Notes the versions before a graph is first submitted, and compares them before it is submitted again. A task does so
     * only once, because its replays are meant to get the earlier result.
     *
     * @return whether the graph is known to exist
     */
    public static boolean check(Session session, String graph, Task<?> task) {
        // A workflow that does not record its collections could not tell in a replay that it has looked.
        return !Recorded.cannotRecordCollections()
                && Recorded.value(
                        "the inputs of the graph " + graph,
                        () -> look(RuntimeSession.of(session).unrecorded(), graph, task));
    }

    private static boolean look(Session session, String graph, Task<?> task) {
        boolean isRepeated = state(session, graph).isPresent();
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

    public static void warn(String graph, String problem) {
        LOG.log(
                System.Logger.Level.WARNING,
                "the graph \"" + graph + "\" keeps the results of an earlier run, but " + problem
                        + "; to run it again, use a new name or delete that graph");
    }

    private static void compare(String graph, String before, String now) {
        if (before.equals(UNKNOWN) || now.equals(UNKNOWN)) {
            warn(graph, "its array files cannot be compared with those that it has read");
        } else if (!before.equals(now)) {
            warn(graph, "its array files have changed");
        }
    }

    /** A task does not wait for the note, which may need its slot. */
    private static String read(Session session, String note) {
        return state(session, note)
                        .filter(state ->
                                state == GraphStatus.State.COMPLETED || !(state.isFinal() || CurrentSession.isBound()))
                        .isPresent()
                ? session.attach(note, String.class).await()
                : UNKNOWN;
    }

    private static void write(Session session, String note, String version) {
        try {
            if (state(session, note).filter(GraphStatus.State::isFinal).isPresent()) {
                session.delete(GraphId.of(note));
            }
            Results.await(session.submit(note, Task.literal(version)).status());
        } catch (GraphRejectedException | GraphNotFoundException concurrent) {
            // Another program is starting the same graph. Without any note, the next call warns.
        }
    }

    private static Optional<GraphStatus.State> state(Session session, String graph) {
        try {
            return Optional.of(Results.await(session.attach(graph).status()).state());
        } catch (GraphNotFoundException none) {
            return Optional.empty();
        }
    }

    private static String versionOf(Sources sources) {
        List<String> versions = new ArrayList<>();
        try {
            for (ArrayFile source : sources.files()) {
                Optional<StoredFile> single = Storage.guarded().find(source.located());
                List<StoredFile> files = single.isPresent()
                        ? List.of(single.get())
                        : Storage.guarded().files(source.located(), Integer.MAX_VALUE);
                files.stream()
                        .filter(file -> !ArrayFolder.isTemporary(file.name()))
                        .forEach(file -> versions.add(file.url() + " " + file.size() + " " + file.version()));
            }
        } catch (IOException notListable) {
            return UNKNOWN;
        }
        Collections.sort(versions);
        return UUID.nameUUIDFromBytes(String.join("\n", versions).getBytes(StandardCharsets.UTF_8))
                .toString();
    }
}
