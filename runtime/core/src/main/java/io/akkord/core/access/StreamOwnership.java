package io.akkord.core.access;

import io.akkord.api.internal.StandingGraphs;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Says which round of a stream decides who owns a graph.
 *
 * <p>A request to resume, rewind or flush a stream is a task with the key {@code VERB.ROUND}. The id of its graph begins with that key. The
 * graph gets the code and the owner of the round, and only those who may change the round may submit it.
 */
public final class StreamOwnership {
    private static final Pattern REQUEST =
            Pattern.compile("(?:resume|accept-loss|rewind|flush)\\.(stream\\.[\\w-]{1,64}\\.\\d{10})(?:\\..+)?");

    private StreamOwnership() {}

    /** The round that the key or the graph id of a request names. It is empty for all other keys and ids. */
    public static Optional<String> roundOfRequest(String keyOrId) {
        if (!keyOrId.contains(".stream.")) {
            return Optional.empty();
        }
        return Optional.of(REQUEST.matcher(keyOrId)).filter(Matcher::matches).map(request -> request.group(1));
    }

    /** The round before this graph, if the graph is a round and not the first one. */
    public static Optional<String> roundBefore(String graph) {
        return StandingGraphs.streamOf(graph).map(StandingGraphs::ofStream).flatMap(prefix -> {
            long number = Long.parseLong(graph.substring(prefix.length()));
            return number > 1
                    ? Optional.of(prefix + String.format(Locale.ROOT, "%010d", number - 1))
                    : Optional.empty();
        });
    }
}
