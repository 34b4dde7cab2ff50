package io.akkord.actors.client;

import akka.actor.typed.ActorRef;
import io.akkord.actors.protocol.AdminCommand;
import io.akkord.actors.protocol.AdminReply;
import io.akkord.persistence.chain.JournalRecord;
import io.akkord.persistence.store.HistoryChangedException;
import io.akkord.persistence.store.JournalEntry;
import io.akkord.persistence.store.JournalStore;
import io.akkord.persistence.store.StoredName;
import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The journal of a running coordinator, page by page; see {@link ClusterAdmin#journal}. */
final class RemoteJournal implements JournalStore {

    private static final int FIRST_COUNT = 16;

    private final AdminChannel channel;
    private final Map<String, Long> ends = new ConcurrentHashMap<>();
    private @Nullable Set<String> ids;
    private Optional<Long> listedMillis = Optional.empty();

    RemoteJournal(AdminChannel channel) {
        this.channel = channel;
    }

    @Override
    public Set<String> persistenceIds() {
        if (ids == null) {
            ids = readIds();
        }
        return ids;
    }

    @Override
    public Optional<Long> listedMillis() {
        persistenceIds();
        return listedMillis;
    }

    private Set<String> readIds() {
        TreeSet<String> all = new TreeSet<>();
        AdminReply.Histories page;
        do {
            String behind = all.isEmpty() ? "" : all.last();
            page = channel.ask(AdminReply.Histories.class, asker -> new AdminCommand.ListHistories(behind, asker));
            listedMillis = all.isEmpty() ? Optional.of(page.wallMillis()) : listedMillis;
            all.addAll(page.ids());
        } while (page.more());
        return all;
    }

    @Override
    public long highestSequenceNumber(String persistenceId) {
        // The map must not be locked during a request.
        Long end = ends.get(persistenceId);
        if (end == null) {
            end = channel.ask(AdminReply.End.class, asker -> new AdminCommand.GetEnd(persistenceId, asker))
                    .number();
            ends.put(persistenceId, end);
        }
        return end;
    }

    @Override
    public void forEach(String persistenceId, Consumer<JournalEntry> consumer) {
        forEachBehind(persistenceId, 0, consumer);
    }

    @Override
    public void forEachBehind(String persistenceId, long number, Consumer<JournalEntry> consumer) {
        Reading reading = new Reading(persistenceId, highestSequenceNumber(persistenceId), consumer);
        reading.next = number + 1;
        while (reading.next <= reading.last) {
            reading.take(channel.ask(AdminReply.Events.class, reading::question).pieces());
        }
    }

    @Override
    public void refresh(String persistenceId) {
        ends.remove(persistenceId);
    }

    @Override
    public void forEachName(Consumer<StoredName> consumer) {
        List<StoredName> page = namesBehind("");
        while (!page.isEmpty()) {
            page.forEach(consumer);
            page = namesBehind(page.getLast().key());
        }
    }

    @Override
    public boolean isThreadSafe() {
        return true;
    }

    private List<StoredName> namesBehind(String key) {
        return channel.ask(AdminReply.Names.class, asker -> new AdminCommand.ListNames(key, asker))
                .names();
    }

    /** One pass over a history. */
    private static final class Reading {
        final String history;
        final long last;
        final Consumer<JournalEntry> consumer;
        final ByteArrayOutputStream record = new ByteArrayOutputStream();
        long next = 1;
        int count = FIRST_COUNT;

        Reading(String history, long last, Consumer<JournalEntry> consumer) {
            this.history = history;
            this.last = last;
            this.consumer = consumer;
        }

        AdminCommand question(ActorRef<AdminReply> asker) {
            return new AdminCommand.ReadEvents(history, next, record.size(), count, last, asker);
        }

        /** Large events fill a page: the coordinator is asked to read little more than fitted into this one. */
        void take(List<AdminReply.Piece> pieces) {
            if (pieces.isEmpty()) {
                throw new HistoryChangedException(history, next);
            }
            pieces.forEach(this::take);
            count = 2 * pieces.size();
        }

        private void take(AdminReply.Piece piece) {
            boolean hasBegun = next > 1 || record.size() > 0;
            if (hasBegun && piece.number() != next) {
                throw new HistoryChangedException(history, next);
            }
            next = piece.number();
            record.writeBytes(piece.bytes());
            if (!piece.more()) {
                consumer.accept(JournalEntry.of(next++, new JournalRecord(record.toByteArray()), piece.wallMillis()));
                record.reset();
            }
        }
    }

    /** The coordinator vouches for its files. */
    @Override
    public Optional<String> logDamage() {
        return Optional.empty();
    }

    @Override
    public void close() {}
}
