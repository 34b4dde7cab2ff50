package io.akkord.persistence.leveldb;

import akka.actor.ActorRef;
import akka.actor.NoSerializationVerificationNeeded;
import akka.actor.typed.ActorSystem;
import akka.japi.pf.ReceiveBuilder;
import akka.persistence.AtomicWrite;
import akka.persistence.Persistence;
import akka.persistence.PersistentRepr;
import akka.persistence.journal.leveldb.LeveldbJournal;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.akkord.persistence.chain.DirectWrite;
import io.akkord.persistence.chain.JournalRecord;
import io.akkord.persistence.index.IndexedStates;
import io.akkord.persistence.store.GraphHistories;
import io.akkord.persistence.store.GraphIndex;
import io.akkord.persistence.store.HistoryChangedException;
import io.akkord.persistence.store.JournalUnavailableException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.stream.IntStream;
import org.iq80.leveldb.DBFactory;
import org.iq80.leveldb.DBIterator;
import org.iq80.leveldb.WriteBatch;
import org.jspecify.annotations.Nullable;
import scala.Function1;
import scala.PartialFunction;
import scala.collection.immutable.Seq;
import scala.concurrent.ExecutionContext;
import scala.concurrent.Future;
import scala.concurrent.Promise;
import scala.jdk.javaapi.CollectionConverters;
import scala.runtime.BoxedUnit;
import scala.util.Success;
import scala.util.Try;

/**
 * Akka's LevelDB journal, which writes what several graphs have for it together, and closes its database only when nobody reads
 * it any more.
 *
 * <p>Akka syncs the disk for each write, one after the other. Here the writes that came while the disk was busy are one batch with
 * one sync.
 *
 * <p>Akka reads on other threads than the journal actor's, and closes without asking them. LevelDB then frees what they
 * are reading, and the whole process dies of a memory fault: whoever stops a node while a graph recovers would lose the
 * program around it.
 */
@SuppressWarnings("deprecation") // Akka's newer versions will do without; docs/dependencies.md says why we keep it.
public final class LevelDbJournal extends LeveldbJournal {

    static final String PLUGIN = "akka.persistence.journal.leveldb";

    /** Keeps the memory of a batch in bounds: an event has up to a megabyte. */
    private static final int MOST_AT_ONCE = 256;

    /** To itself, behind the writes that are in the mailbox already. */
    private enum Write {
        WHAT_WAITS
    }

    private record BeforeSync(Runnable action) implements NoSerializationVerificationNeeded {}

    private record Waiting(Seq<AtomicWrite> messages, Promise<Seq<Try<BoxedUnit>>> written) {}

    private final List<Waiting> waiting = new ArrayList<>();
    private List<AtomicWrite> writing = List.of();
    private final ReadWriteLock open = new ReentrantReadWriteLock();
    private final ChangedGraphs changed = new ChangedGraphs();
    private volatile boolean closing;
    private volatile @Nullable HistoryNumbers numbers;
    private @Nullable UnsyncedMarks marks;

    /** For Akka; see {@link #start}. */
    public LevelDbJournal(Config settings) {
        super(settings);
    }

    /**
     * Makes this the actor behind {@code akka.persistence.journal.leveldb}. To be called before anything of the actor
     * system persists: Akka starts a journal once. The setting {@code class} stays as it is, since Akka's read journal
     * works with its own class only, and looks for it there.
     *
     * @param beforeSync runs in the journal's thread before that waits for the disk
     * @return the index of graphs in this journal
     */
    public static GraphIndex start(ActorSystem<?> system, Runnable beforeSync) {
        Config settings = ConfigFactory.parseMap(Map.of(PLUGIN + ".class", LevelDbJournal.class.getName()));
        ActorRef journal = Persistence.get(system).journalFor(PLUGIN, settings);
        journal.tell(new BeforeSync(beforeSync), ActorRef.noSender());
        return new LevelDbIndex(journal);
    }

    @Override
    public DBFactory leveldbFactory() {
        return LevelDbEngine.choose(nativeLeveldb());
    }

    /** Akka's map of the ids is slow to build and can only grow, so it stays empty. */
    @Override
    public void preStart() {
        super.preStart();
        numbers = new HistoryNumbers(leveldb(), LevelDbScan.names(leveldb(), any -> true));

        marks = new UnsyncedMarks(
                leveldb(), leveldbDir().toPath(), UnsyncedMarks.timer(context().system()));
    }

    ChangedGraphs changed() {
        return changed;
    }

    HistoryNumbers numbers() {
        return Objects.requireNonNull(numbers);
    }

    @Override
    public int numericId(String persistenceId) {
        return numbers().find(persistenceId).orElseGet(() -> {
            int number = numbers().assign(persistenceId);
            newPersistenceIdAdded(persistenceId);
            return number;
        });
    }

    @Override
    public boolean isNewPersistenceId(String persistenceId) {
        return numbers().find(persistenceId).isEmpty();
    }

    @Override
    public scala.collection.immutable.Set<String> allPersistenceIds() {
        return CollectionConverters.asScala(numbers().ids()).toSet();
    }

    /** The number of the last event of an id, after all that was given to be written; 0 if it has none. */
    long lastEvent(String persistenceId) {
        writeWaitingOf(persistenceId);
        return numbers().lastEvent(persistenceId);
    }

    /** A read of one history ends the group commit only if that history is part of it. */
    void writeWaitingOf(String persistenceId) {
        if (waiting.stream().anyMatch(each -> each.messages()
                .exists(it -> it.persistenceId().equals(persistenceId)))) {
            writeWaiting();
        }
    }

    /** Akka reads on another thread, and meanwhile the history may be deleted and its number given to another one. */
    @Override
    public Future<BoxedUnit> asyncReplayMessages(
            String persistenceId, long from, long to, long most, Function1<PersistentRepr, BoxedUnit> receiver) {
        if (isNewPersistenceId(persistenceId)) {
            return Future.successful(BoxedUnit.UNIT);
        }
        long before = numbers().drops();
        return super.asyncReplayMessages(
                persistenceId,
                from,
                to,
                most,
                message ->
                        numbers().drops() == before || message.persistenceId().equals(persistenceId)
                                ? receiver.apply(message)
                                : BoxedUnit.UNIT);
    }

    @Override
    public void aroundReceive(PartialFunction<Object, BoxedUnit> receive, Object message) {
        DirectWrite.of(message).ifPresentOrElse(this::writeDirectly, () -> super.aroundReceive(receive, message));
    }

    private void writeNewHistory(DirectWrite write) {
        String id = write.events().persistenceId();
        if (write.events().lowestSequenceNr() == 1 && lastEvent(id) > 0) {
            write.rejected(new HistoryChangedException(id, 0));
        } else {
            writeDirectly(write);
        }
    }

    private void writeDirectly(DirectWrite write) {
        asyncWriteMessages(seq(List.of(write.events())))
                .onComplete(
                        written -> {
                            if (written.isFailure()) {
                                write.failed(written.failed().get());
                            } else if (written.get().head().isFailure()) {
                                write.rejected(written.get().head().failed().get());
                            } else {
                                write.succeeded();
                            }
                            return BoxedUnit.UNIT;
                        },
                        ExecutionContext.parasitic$.MODULE$);
    }

    @Override
    public Future<Seq<Try<BoxedUnit>>> asyncWriteMessages(Seq<AtomicWrite> messages) {
        if (waiting.isEmpty()) {
            self().tell(Write.WHAT_WAITS, self());
        }
        Waiting last = new Waiting(messages, Promise.apply());
        waiting.add(last);
        if (waiting.size() >= MOST_AT_ONCE) {
            writeWaiting();
        }
        return last.written().future();
    }

    @Override
    public PartialFunction<Object, BoxedUnit> receivePluginInternal() {
        return ReceiveBuilder.create()
                .matchEquals(Write.WHAT_WAITS, write -> writeWaiting())
                .match(BeforeSync.class, hook -> numbers().beforeSync(hook.action()))
                .match(NewHistoryJournal.Write.class, forwarded -> writeNewHistory(forwarded.write()))
                .match(LevelDbIndex.Job.class, job -> job.runIn(this))
                .build()
                .onMessage()
                .orElse(super.receivePluginInternal());
    }

    void writeWaiting() {
        if (waiting.isEmpty()) {
            return;
        }
        List<Waiting> batch = List.copyOf(waiting);
        waiting.clear();
        List<AtomicWrite> all = new ArrayList<>();
        batch.forEach(each -> all.addAll(CollectionConverters.asJava(each.messages())));
        all.forEach(write -> numbers().invalidateCounter(write.persistenceId()));
        Try<Seq<Try<BoxedUnit>>> written = write(all);
        if (written.isSuccess() && written.get().forall(Try::isSuccess)) {
            all.forEach(write -> numbers().cacheCounter(write.persistenceId(), write.highestSequenceNr()));
        }
        int from = 0;
        for (Waiting each : batch) {
            int end = from + each.messages().size();
            each.written().complete(part(written, from, end));
            from = end;
        }
    }

    /** Akka writes in this thread, so it is done when this returns. */
    private Try<Seq<Try<BoxedUnit>>> write(List<AtomicWrite> all) {
        writing = all;
        try {
            return super.asyncWriteMessages(seq(all)).value().get();
        } finally {
            writing = List.of();
            Objects.requireNonNull(marks).batchEnded();
        }
    }

    /** Akka makes one batch of what it is given. The states of graphs go into the same batch as their events. */
    @Override
    public <R> R withBatch(Function1<WriteBatch, R> body) {
        try (WriteBatch batch = leveldb().createWriteBatch()) {
            R result = body.apply(batch);
            if (!writing.isEmpty()) {
                List<?> outcomes = CollectionConverters.asJava((Seq<?>) result);
                IntStream.range(0, writing.size())
                        .filter(i -> outcomes.get(i) instanceof Success)
                        .forEach(i -> index(writing.get(i), batch));
            }
            numbers().commit(batch, leveldbWriteOptions());
            return result;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public byte[] persistentToBytes(PersistentRepr event) {
        return StoredMessages.bytes(event).orElseGet(() -> super.persistentToBytes(event));
    }

    private void index(AtomicWrite write, WriteBatch batch) {
        Objects.requireNonNull(marks).note(batch, write.persistenceId());
        if (!GraphHistories.isGraph(write.persistenceId())) {
            return;
        }
        String key = GraphHistories.keyOf(write.persistenceId());
        changed.note(key);
        for (PersistentRepr event : CollectionConverters.asJava(write.payload())) {
            if (event.payload() instanceof JournalRecord record) {
                IndexedStates.enteredWith(record).ifPresent(state -> IndexKeys.put(batch::put, key, state));
            }
        }
    }

    /** A failure is everybody's: it is the disk's, or LevelDB's. */
    private static Try<Seq<Try<BoxedUnit>>> part(Try<Seq<Try<BoxedUnit>>> written, int from, int end) {
        if (written.isFailure()) {
            return written;
        }
        @SuppressWarnings("unchecked") // a stretch of it has the same elements
        Seq<Try<BoxedUnit>> stretch = (Seq<Try<BoxedUnit>>) written.get().slice(from, end);
        return new Success<>(stretch);
    }

    private static <T> Seq<T> seq(List<T> list) {
        return CollectionConverters.asScala(list).toList();
    }

    @Override
    public Future<BoxedUnit> asyncDeleteMessagesTo(String persistenceId, long last) {
        writeWaiting();
        return super.asyncDeleteMessagesTo(persistenceId, last);
    }

    @Override
    public void replayMessages(int id, long from, long to, long most, Function1<PersistentRepr, BoxedUnit> receiver) {
        super.replayMessages(id, from, to, most, message -> {
            requireOpen();
            return receiver.apply(message);
        });
    }

    @Override
    @SuppressWarnings("unchecked") // While it starts, Akka reads only its map of the ids.
    public <R> R withIterator(Function1<DBIterator, R> body) {
        if (numbers == null) {
            return (R) scala.collection.immutable.Map$.MODULE$.empty();
        }
        open.readLock().lock();
        try {
            requireOpen();
            return super.withIterator(body);
        } finally {
            open.readLock().unlock();
        }
    }

    /**
     * In the journal's own thread: one look into the database takes less than waking another thread for it. It comes before each
     * replay, which must see what was given to be written before.
     */
    @Override
    public Future<Object> asyncReadHighestSequenceNr(String persistenceId, long from) {
        return Future.successful(lastEvent(persistenceId));
    }

    @Override
    public long readHighestSequenceNr(int id) {
        open.readLock().lock();
        try {
            requireOpen();
            return super.readHighestSequenceNr(id);
        } finally {
            open.readLock().unlock();
        }
    }

    private void requireOpen() {
        if (closing) {
            throw new JournalUnavailableException("the journal is being closed, because its actor system stops");
        }
    }

    @Override
    public void postStop() {
        closing = true;
        open.writeLock().lock();
        try {
            if (marks != null) {
                marks.close();
            }
        } finally {
            // No reader is left, and later ones see that the journal is closing.
            open.writeLock().unlock();
            super.postStop();
        }
    }
}
