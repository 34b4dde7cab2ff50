package io.akkord.stream.internal.task;

import io.akkord.api.GraphHandle;
import io.akkord.api.GraphNotFoundException;
import io.akkord.api.GraphStatus;
import io.akkord.api.Results;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.api.internal.ApiAccess;
import io.akkord.api.internal.Awaited;
import io.akkord.api.internal.Recorded;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the published maps that a stream looks into. While one is being replaced, its successor is published under a second name. */
public final class LookupTables {

    private LookupTables() {}

    private static String successor(String name) {
        return name + ".replacement";
    }

    /** The name under which the table can be read now. */
    public static Optional<String> find(Session session, String name) {
        return Stream.of(name, successor(name), name)
                .filter(candidate -> isPublished(session, candidate))
                .findFirst();
    }

    public static List<String> missing(Session session, List<String> names) {
        return names.stream().filter(name -> find(session, name).isEmpty()).toList();
    }

    private static GraphHandle<?> graphOf(Session session, String name) {
        return session.attach(((Awaited.Result)
                        ApiAccess.INSTANCE.awaited(session.published(name)).orElseThrow())
                .graph());
    }

    private static boolean isPublished(Session session, String name) {
        try {
            GraphStatus.State state =
                    Results.await(graphOf(session, name).status()).state();
            return state == GraphStatus.State.COMPLETED || !state.isFinal();
        } catch (GraphNotFoundException none) {
            return false;
        }
    }

    /** A replay of the current task gets the answer of its earlier try. */
    private static boolean wasPublished(Session session, String name) {
        return Recorded.value("the lookup table " + name, () -> isPublished(session, name));
    }

    /** At every step, and after a crash at any of them, {@link #find} gives the whole former table or the whole new one. */
    public static void replace(Session session, String name, Task<? extends Map<?, ?>> table) {
        if (wasPublished(session, successor(name))) {
            finish(session, name);
        }
        session.unpublish(successor(name));
        session.compute(session.<Map<?, ?>>publish(successor(name), table.map(LookupTables::whole))
                .map(LookupTables::size));
        session.unpublish(name);
        finish(session, name);
    }

    private static void finish(Session session, String name) {
        if (!wasPublished(session, name)) {
            session.unpublish(name);
            session.publish(name, session.published(successor(name)));
        }
        session.compute(session.<Map<?, ?>>published(name).map(LookupTables::size));
        session.unpublish(successor(name));
    }

    public static Map<?, ?> whole(Map<?, ?> table) {
        return Objects.requireNonNull(table, "the lookup table is null");
    }

    public static int size(Map<?, ?> table) {
        return table.size();
    }

    /** All tables in the order of their names, or none if one is not published when it is loaded. */
    public static Task<List<Map<?, ?>>> load(Session session, List<String> names) {
        List<String> found =
                names.stream().flatMap(name -> find(session, name).stream()).toList();
        return found.size() < names.size() || names.isEmpty()
                ? Task.literal(List.of())
                : Task.gather(found.stream().map(session::<Map<?, ?>>published).toList())
                        .recover(GraphNotFoundException.class, LookupTables::none);
    }

    public static Task<List<Map<?, ?>>> none(GraphNotFoundException unpublished) {
        return Task.literal(List.of());
    }
}
