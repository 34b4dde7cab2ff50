package io.akkord.simulation.mutant;

import io.akkord.simulation.Mutant;
import io.akkord.simulation.cluster.Seams;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Bugs in what turns an unreliable network into messages that come once and in order. */
final class LinkMutants {

    private LinkMutants() {}

    static List<Mutant> all() {
        return List.of(
                new Mutant("never-resent", "frames without an acknowledgement are not sent again", NeverResent::new),
                new Mutant("repeated-frames", "a frame that comes twice is delivered twice", Repeated::new),
                new Mutant("unordered-frames", "frames are delivered as they come", Unordered::new),
                new Mutant("early-acknowledgement", "a frame is acknowledged before it has come", Early::new),
                new Mutant("silent-receiver", "bare acknowledgements are not sent", Silent::new));
    }

    private static final class NeverResent extends Seams {
        private final Set<List<Object>> sent = new HashSet<>();

        @Override
        public boolean sends(String receiver, Object original) {
            Frame frame = Frame.of(receiver, original);
            return frame.number() <= 0 || sent.add(List.of(frame.link(), frame.number()));
        }
    }

    /** The messages of a repeated frame are delivered with the next new one. */
    private static final class Repeated extends Seams {
        private final Set<List<Object>> seen = new HashSet<>();
        private final Map<Object, List<Object>> pending = new HashMap<>();

        @Override
        public <F> F arrives(String receiver, F original) {
            Frame frame = Frame.of(receiver, original);
            pending.computeIfAbsent(frame.link(), link -> new ArrayList<>()).addAll(frame.messages());
            return frame.number() > 0 && seen.add(List.of(frame.link(), frame.number()))
                    ? frame.with(pending.remove(frame.link())).addressedAs(original)
                    : original;
        }
    }

    private static final class Unordered extends Seams {
        private final Map<Object, Map<Long, Long>> positions = new HashMap<>();

        @Override
        public <F> F arrives(String receiver, F original) {
            Frame frame = Frame.of(receiver, original);
            if (frame.number() <= 0) {
                return original;
            }
            Map<Long, Long> ofLink = positions.computeIfAbsent(frame.link(), link -> new HashMap<>());
            long position = ofLink.computeIfAbsent(frame.number(), number -> ofLink.size() + 1L);
            return new Frame(frame.link(), position, frame.payload(), frame.acknowledged()).addressedAs(original);
        }
    }

    private static final class Early extends Seams {
        @Override
        public <F> F arrives(String receiver, F original) {
            Frame frame = Frame.of(receiver, original);
            return new Frame(frame.link(), frame.number(), frame.payload(), frame.acknowledged() + 1)
                    .addressedAs(original);
        }
    }

    private static final class Silent extends Seams {
        @Override
        public boolean sends(String receiver, Object frame) {
            return Frame.of(receiver, frame).number() != 0;
        }
    }
}
