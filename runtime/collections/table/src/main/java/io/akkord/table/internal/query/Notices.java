package io.akkord.table.internal.query;

import io.akkord.table.internal.value.Printable;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tells the user what was guessed about files, and warns of skipped rows and of output that would be misread. */
public interface Notices {
    void planned(Query query);

    void warn(String report);

    /** A listener that receives warnings separately from guesses. Any other listener accepts both. */
    record SplitListener(Consumer<String> guesses, Consumer<String> warnings) implements Consumer<String> {
        @Override
        public void accept(String guess) {
            guesses.accept(guess);
        }
    }

    static Notices to(Consumer<String> listener) {
        Consumer<String> warnings = listener instanceof SplitListener split ? split.warnings() : listener;
        return new Notices() {
            @Override
            public void planned(Query query) {
                query.facts().guesses().forEach(listener);
            }

            @Override
            public void warn(String report) {
                warnings.accept(report);
            }
        };
    }

    /** Logs the guesses about a source once, and warnings for each action. For any thread. */
    final class Logged implements Notices {
        private static final System.Logger LOG = System.getLogger("io.akkord.table.Tables");
        private static final int REMEMBERED = 1_000;

        private final Set<String> told = new LinkedHashSet<>();

        @Override
        public void planned(Query query) {
            query.sources().stream()
                    .map(source -> source.listing().facts())
                    .filter(facts -> !facts.guesses().isEmpty())
                    .map(facts -> Stream.concat(
                                    Stream.of("guessed the format of " + facts.label() + ":"), facts.guesses().stream())
                            .map(Printable::line)
                            .collect(Collectors.joining("\n  ")))
                    .forEach(this::guessed);
        }

        private void guessed(String message) {
            if (isNew(message)) {
                LOG.log(System.Logger.Level.INFO, message);
            }
        }

        @Override
        public void warn(String report) {
            LOG.log(System.Logger.Level.WARNING, Printable.line(report));
        }

        private synchronized boolean isNew(String message) {
            if (told.size() > REMEMBERED) {
                told.remove(told.iterator().next());
            }
            return told.add(message);
        }
    }
}
