package io.akkord.core.worker.link;

import io.akkord.core.protocol.LocalSupervisorFrame;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/**
 * Remembers a worker's recent links to supervisors, so that a delayed first frame does not run an ended graph's tasks again.
 *
 * <p>A link that is older than one that has ended cannot simply be refused, because a new graph of the same name may count its
 * epochs from 1 again. Its supervisor has to acknowledge a probe first, which a frame from the past cannot have done.
 */
final class LinkHistory {
    /** What to do with the first frame of a link. */
    enum Verdict {
        OPEN,
        IGNORE,
        PROBE,
        OPEN_AFTER_PROBE
    }

    private static final int REMEMBERED = 4096;

    /** A hash stands for the supervisor, because its address may keep its whole state in memory. */
    private record LinkId(String graph, Position position, int supervisor) {}

    /** Orders the links of one graph. */
    record Position(long epoch, long registration) {
        static Position of(LocalSupervisorFrame frame) {
            return new Position(frame.epoch(), frame.registration());
        }

        boolean isBefore(Position other) {
            return epoch < other.epoch || (epoch == other.epoch && registration < other.registration);
        }
    }

    private final Set<LinkId> opened = new LinkedHashSet<>();
    private final Set<LinkId> probed = new LinkedHashSet<>();
    private final Map<String, Position> newestEnded = new LinkedHashMap<>();

    Verdict judge(LocalSupervisorFrame first) {
        LinkId id =
                new LinkId(first.graph(), Position.of(first), first.replyTo().hashCode());
        if (opened.contains(id)) {
            return Verdict.IGNORE;
        }
        Position ended = newestEnded.get(first.graph());
        boolean isDoubtful =
                probed.remove(id) || (ended != null && id.position().isBefore(ended));
        if (isDoubtful && first.acknowledged() == 0) {
            probed.add(id);
            trim(probed);
            return Verdict.PROBE;
        }
        opened.add(id);
        trim(opened);
        return isDoubtful ? Verdict.OPEN_AFTER_PROBE : Verdict.OPEN;
    }

    void ended(String graph, Position link) {
        Position before = newestEnded.remove(graph);
        newestEnded.put(graph, before == null || before.isBefore(link) ? link : before);
        trim(newestEnded.keySet());
    }

    private static void trim(Set<?> oldestFirst) {
        if (oldestFirst.size() > REMEMBERED) {
            oldestFirst.remove(oldestFirst.iterator().next());
        }
    }
}
