package io.akkord.persistence.verify;

import io.akkord.persistence.chain.Damage;
import io.akkord.persistence.leveldb.file.FileDamage;
import io.akkord.persistence.leveldb.file.FilePosition;
import java.util.List;
import java.util.Optional;

/** One thing that was checked, and how it is. */
public sealed interface Finding {

    /** How a checked thing is. */
    enum Verdict {
        /** As it was written. */
        WHOLE,
        /** Bytes are not intact, and nothing that counts is missing: a torn record at the end of a log, for example. */
        HARMLESS,
        /** Intact, but the operator should know more before relying on it. */
        WARNING,
        /** Not to be relied on. */
        DAMAGED
    }

    Verdict verdict();

    /**
     * The history of a persistence id.
     *
     * @param events how many events are intact, from the first on
     * @param place where the first event is that is not, if the files tell
     */
    record History(String persistenceId, long events, Optional<Damage> damage, Optional<FilePosition> place)
            implements Finding {
        @Override
        public Verdict verdict() {
            return damage.isEmpty() ? Verdict.WHOLE : Verdict.DAMAGED;
        }
    }

    /** Bytes of the journal's files that are not as they were written; there is none of these for what is whole. */
    record Bytes(FileDamage damage, Verdict verdict) implements Finding {}

    /**
     * A stored state.
     *
     * @param number the last event that it includes
     * @param problem why it cannot be used
     */
    record Snapshot(String persistenceId, String file, long number, Optional<String> problem) implements Finding {
        @Override
        public Verdict verdict() {
            return problem.isEmpty() ? Verdict.WHOLE : Verdict.DAMAGED;
        }
    }

    /** A stored result; {@code problem} says why the task would run again. */
    record Checkpoint(String graph, int task, Optional<String> problem) implements Finding {
        @Override
        public Verdict verdict() {
            return problem.isEmpty() ? Verdict.WHOLE : Verdict.DAMAGED;
        }
    }

    /**
     * Something else that graphs need to continue.
     *
     * @param kind {@code code} for the sent code of a graph, {@code stream} for the state of a stream,
     *     {@code graph} for a graph whose needs are unknown, or {@code backup} for what a backup has left out
     * @param name that of the graph, the stream or the backup
     */
    record Support(String kind, String name, Optional<String> problem) implements Finding {
        @Override
        public Verdict verdict() {
            return problem.isEmpty() ? Verdict.WHOLE : Verdict.DAMAGED;
        }
    }

    /** Some graphs or streams of a backup are of another moment than the rest. */
    record Unaligned(List<String> names) implements Finding {
        @Override
        public Verdict verdict() {
            return Verdict.WARNING;
        }

        public String message() {
            return names.getFirst() + (names.size() > 1 ? " and " + (names.size() - 1) + " more" : "")
                    + " could not be copied up to the same moment as the rest of the backup, so a restore may lack what"
                    + " graphs did to other graphs or to streams meanwhile; prefer another backup";
        }
    }

    /** The index and the history of a graph disagree about its state. */
    record State(String key, String problem) implements Finding {
        @Override
        public Verdict verdict() {
            return Verdict.DAMAGED;
        }
    }

    /**
     * The record of a pruned graph's name is damaged.
     *
     * @param key of the graph; empty if it is not known which records are lost
     */
    record Name(String key, String problem) implements Finding {
        @Override
        public Verdict verdict() {
            return Verdict.DAMAGED;
        }
    }
}
