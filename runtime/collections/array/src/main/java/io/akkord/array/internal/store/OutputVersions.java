package io.akkord.array.internal.store;

import io.akkord.api.GraphId;
import io.akkord.api.GraphNotFoundException;
import io.akkord.api.GraphStatus;
import io.akkord.api.Session;
import io.akkord.api.internal.Recorded;
import io.akkord.api.internal.RuntimeSession;
import io.akkord.storage.StoredFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;

/**
 * Refuses to repeat a named graph whose output has been deleted or overwritten. The first call that sees the graph finished
 * notes the versions of the files in a small graph beside it.
 *
 * @param output the directory, for messages
 */
public record OutputVersions(Session session, String graph, String output) {

    /** Lists the files that the graph has written, and refuses the graph if one is missing. */
    public interface Written {
        List<StoredFile> files() throws IOException;
    }

    /** Notes or compares the versions after the graph has finished. A task does so only once, and not in its replays. */
    public void check(boolean isRepeated, Written written) {
        if (isRepeated
                || (!Recorded.cannotRecordCollections() && Recorded.mayAdd("the note of the output of " + graph))) {
            Recorded.value("the output of the graph " + graph, () -> look(isRepeated, written));
        }
    }

    private boolean look(boolean isRepeated, Written written) {
        Session own = RuntimeSession.of(session).unrecorded();
        try {
            String now = InputVersions.digest(
                    written.files().stream().map(InputVersions::versionOf).toList());
            String before = isRepeated ? InputVersions.read(own, noteOf(graph)) : InputVersions.UNKNOWN;
            if (before.equals(InputVersions.UNKNOWN)) {
                InputVersions.write(own, noteOf(graph), now);
            } else if (!before.equals(now)) {
                throw InputVersions.refusal(graph, "its output " + output + " has been overwritten or changed");
            }
        } catch (IOException e) {
            // Who may write need not be allowed to list, and then cannot repeat the call.
            if (isRepeated) {
                throw new UncheckedIOException("the output " + output + " cannot be checked: " + e.getMessage(), e);
            }
        }
        return true;
    }

    static void forget(Session session, String graph) {
        try {
            if (InputVersions.state(session, noteOf(graph))
                    .filter(GraphStatus.State::isFinal)
                    .isPresent()) {
                session.delete(GraphId.of(noteOf(graph)));
            }
        } catch (GraphNotFoundException _) {
            // Another program is starting the same graph.
        }
    }

    private static String noteOf(String graph) {
        return graph + ".output";
    }
}
