package io.akkord.table.internal.source.text;

import io.akkord.api.internal.UnicodeText;
import io.akkord.table.internal.engine.Partition;
import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.internal.source.file.Piece;
import io.akkord.table.schema.Column;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Text files whose format skips bad rows. Reading has no side effect; {@link #countRejects} finds out what is skipped. */
public record SkippingPartition(TextPartition text, SkipSettings settings) implements Partition {
    /**
     * What is skipped in one piece.
     *
     * @param rows good and bad ones, as they are numbered in messages
     * @param first the first rejects, which are all of them unless there are many
     * @param field the first JSON field that is left out
     */
    public record Tally(long rows, long rejected, List<Reject> first, Optional<String> field) {}

    @Override
    public String open(Workspace workspace, List<Column> columns, Set<Integer> needed) throws IOException {
        return text.open(workspace, columns, needed);
    }

    @Override
    public Partition keeping(Predicate<List<String>> wanted, List<Column> columns) {
        return new SkippingPartition(text.keeping(wanted, columns), settings);
    }

    /**
     * Returns a tally for each piece.
     *
     * @param keptCharacters about so much text of rejects is returned
     */
    public static List<Tally> countRejects(SkippingPartition partition, List<Column> columns, long keptCharacters)
            throws IOException, SQLException {
        List<Tally> tallies = new ArrayList<>();
        long room = keptCharacters;
        try (Workspace workspace = Workspace.open()) {
            for (Piece piece : partition.text.pieces()) {
                Counter counter = new Counter(partition.settings, room);
                long rows = partition.text.check(piece, counter, workspace, columns);
                tallies.add(new Tally(
                        rows, counter.rejected, List.copyOf(counter.first), Optional.ofNullable(counter.field)));
                room = counter.room;
            }
        }
        return List.copyOf(tallies);
    }

    private static final class Counter implements SkipListener {
        private final SkipSettings settings;
        private final List<Reject> first = new ArrayList<>();
        private long room;
        private long rejected;
        private @Nullable String field;

        Counter(SkipSettings settings, long room) {
            this.settings = settings;
            this.room = room;
        }

        @Override
        public void skipped(BadRow cause, String text) {
            rejected++;
            if (room >= 0) {
                Reject reject = settings.reject(cause, text);
                first.add(reject);
                room -= reject.text().length() + reject.message().length();
            }
        }

        @Override
        public void skippedField(String name) {
            field = field == null ? UnicodeText.escapeLoneSurrogates(name) : field;
        }
    }
}
