package io.akkord.core.name;

import io.akkord.api.GraphId;
import io.akkord.api.internal.StandingGraphs;
import java.util.regex.Pattern;

/** Tells the names that users gave from the ids that sessions and the runtime make up. */
public final class UserNames {

    /** As sessions make them: a random word and a counter. */
    private static final Pattern GENERATED = Pattern.compile("(g|open)-[0-9a-z]{1,13}-[0-9]+");

    private UserNames() {}

    /** False for published results, scattered values and the rounds of streams, which have their own retention. */
    public static boolean mayBe(GraphId graph) {
        return !graph.isTransient()
                && !StandingGraphs.stays(graph.value())
                && !StandingGraphs.isScattered(graph.value());
    }

    /**
     * Whether a user gave this name. A user's name may look like a generated id, but its graph has an incarnation.
     *
     * @param life see {@link io.akkord.core.graph.GraphIncarnation}
     */
    public static boolean is(GraphId graph, long life) {
        return mayBe(graph) && (life != 0 || !GENERATED.matcher(graph.value()).matches());
    }
}
