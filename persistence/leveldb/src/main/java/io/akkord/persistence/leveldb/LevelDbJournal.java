package io.akkord.persistence.leveldb;

import akka.actor.ActorRef;
import akka.actor.ClassicActorSystemProvider;
import akka.actor.NoSerializationVerificationNeeded;
import akka.actor.typed.ActorSystem;
import akka.dispatch.Futures;
import akka.japi.pf.ReceiveBuilder;
import akka.persistence.AtomicWrite;
import akka.persistence.Persistence;
import akka.persistence.PersistentRepr;
import akka.persistence.journal.Tagged;
import akka.persistence.journal.japi.AsyncWriteJournal;
import akka.serialization.Serialization;
import akka.serialization.SerializationExtension;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.akkord.persistence.chain.DirectWrite;
import io.akkord.persistence.chain.JournalRecord;
import io.akkord.persistence.index.IndexedStates;
import io.akkord.persistence.store.GraphHistories;
import io.akkord.persistence.store.GraphIndex;
import io.akkord.persistence.store.HistoryChangedException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.iq80.leveldb.DB;
import org.iq80.leveldb.Options;
import org.iq80.leveldb.WriteBatch;
import org.iq80.leveldb.WriteOptions;
import org.slf4j.LoggerFactory;
import scala.PartialFunction;
import scala.concurrent.ExecutionContext;
import scala.concurrent.Future;
import scala.concurrent.Promise;
import scala.jdk.javaapi.CollectionConverters;
import scala.runtime.BoxedUnit;

/**
 * The journal plugin for LevelDB, with the layout and the settings of Akka's own. The writes that came while the disk was busy are
 * one batch with one sync. The states of graphs go into the same batch as their events. Tags are not stored.
 */
public final class LevelDbJournal extends AsyncWriteJournal {

    static final String PLUGIN = "akka.persistence.journal.leveldb";

    /** Keeps the memory of a batch in bounds: an event has up to a megabyte. */
    private static final int MOST_AT_ONCE = 256;

    /** To itself, behind the writes that are in the mailbox already. */
    private enum Write {
        WHAT_WAITS
    }

    private record BeforeSync(Runnable action) implements NoSerializationVerificationNeeded {}

    private record Waiting(AtomicWrite write, List<byte[]> stored, Promise<Optional<Exception>> written) {}

    private final List<Waiting> waiting = new ArrayList<>();
    private final Set<String> waitingIds = new HashSet<>();
    private final ChangedGraphs changed = new ChangedGraphs();
    private final Serialization serialization =
            SerializationExtension.get(context().system());
    private final ExecutionContext replayDispatcher;
    private final Path directory;
    private final WriteOptions durably;
    private final DB db;
    private final Replays replays;
    private final HistoryNumbers numbers;
    private final UnsyncedMarks marks;
    private boolean hasWarnedOfTags;

    /** For Akka; see {@link #start}. */
    public LevelDbJournal(Config settings) throws IOException {
        replayDispatcher = context().system().dispatchers().lookup(settings.getString("replay-dispatcher"));
        directory = Path.of(settings.getString("dir"));
        durably = new WriteOptions().sync(settings.getBoolean("fsync"));
        db = LevelDbEngine.choose(settings.getBoolean("native")).open(directory, new Options().createIfMissing(true));
        replays = new Replays(db);
        try {
            numbers = new HistoryNumbers(db, LevelDbScan.names(db, any -> true));
            marks = new UnsyncedMarks(
                    db, directory, UnsyncedMarks.timer(context().system()));
        } catch (RuntimeException e) {
            db.close();
            throw e;
        }
    }

    /**
     * Makes this the actor behind {@code akka.persistence.journal.leveldb}. To be called before anything of the actor
     * system persists: Akka starts a journal once.
     *
     * @param beforeSync runs in the journal's thread before that waits for the disk
     * @return the index of graphs in this journal
     */
    public static GraphIndex start(ActorSystem<?> system, Runnable beforeSync) {
        ActorRef journal = of(system);
        journal.tell(new BeforeSync(beforeSync), ActorRef.noSender());
        return new LevelDbIndex(journal);
    }

    static ActorRef of(ClassicActorSystemProvider system) {
        Config settings = ConfigFactory.parseMap(Map.of(PLUGIN + ".class", LevelDbJournal.class.getName()));
        return Persistence.get(system).journalFor(PLUGIN, settings);
    }

    Path directory() {
        return directory;
    }

    DB db() {
        return db;
    }

    WriteOptions durably() {
        return durably;
    }

    ChangedGraphs changed() {
        return changed;
    }

    HistoryNumbers numbers() {
        return numbers;
    }

    /** The number of the last event of an id, after all that was given to be written; 0 if it has none. */
    long lastEvent(String persistenceId) {
        writeWaitingOf(persistenceId);
        return numbers.lastEvent(persistenceId);
    }

    /** A read of one history ends the group commit only if that history is part of it. */
    void writeWaitingOf(String persistenceId) {
        if (waitingIds.contains(persistenceId)) {
            writeWaiting();
        }
    }

    @Override
    public void aroundReceive(PartialFunction<Object, BoxedUnit> receive, Object message) {
        DirectWrite.of(message).ifPresentOrElse(this::writeUnlessBegun, () -> super.aroundReceive(receive, message));
    }

    @Override
    public PartialFunction<Object, BoxedUnit> receivePluginInternal() {
        return ReceiveBuilder.create()
                .matchEquals(Write.WHAT_WAITS, write -> writeWaiting())
                .match(BeforeSync.class, hook -> numbers.beforeSync(hook.action()))
                .match(LevelDbIndex.Job.class, job -> job.runIn(this))
                .build()
                .onMessage();
    }

    /** An entity that took its history for empty without reading it must not overwrite one. */
    private void writeUnlessBegun(DirectWrite write) {
        String id = write.events().persistenceId();
        if (write.events().lowestSequenceNr() == 1 && lastEvent(id) > 0) {
            write.rejected(new HistoryChangedException(id, 0));
        } else {
            writeDirectly(write);
        }
    }

    private void writeDirectly(DirectWrite write) {
        enqueue(write.events())
                .onComplete(
                        written -> {
                            if (written.isFailure()) {
                                write.failed(written.failed().get());
                            } else {
                                written.get().ifPresentOrElse(write::rejected, write::succeeded);
                            }
                            return BoxedUnit.UNIT;
                        },
                        ExecutionContext.parasitic$.MODULE$);
    }

    @Override
    public Future<Iterable<Optional<Exception>>> doAsyncWriteMessages(Iterable<AtomicWrite> writes) {
        List<Future<Optional<Exception>>> written = new ArrayList<>();
        writes.forEach(write -> written.add(enqueue(write)));
        return Futures.sequence(written, ExecutionContext.parasitic$.MODULE$);
    }

    /** The result has the reason if the write is rejected, and then nothing of it is stored. */
    private Future<Optional<Exception>> enqueue(AtomicWrite write) {
        List<byte[]> stored = new ArrayList<>();
        // The events of a commit share their time, by which a backup cuts a history.
        long now = System.currentTimeMillis();
        try {
            LevelDbScan.requireNoTag(write.persistenceId());
            CollectionConverters.asJava(write.payload()).forEach(event -> stored.add(bytes(event, now)));
        } catch (Exception e) {
            return Future.successful(Optional.of(e));
        }
        if (waiting.isEmpty()) {
            self().tell(Write.WHAT_WAITS, self());
        }
        Waiting last = new Waiting(write, stored, Promise.apply());
        waiting.add(last);
        waitingIds.add(write.persistenceId());
        if (waiting.size() >= MOST_AT_ONCE) {
            writeWaiting();
        }
        return last.written().future();
    }

    private byte[] bytes(PersistentRepr given, long now) {
        if (given.payload() instanceof Tagged && !hasWarnedOfTags) {
            hasWarnedOfTags = true;
            LoggerFactory.getLogger(LevelDbJournal.class)
                    .warn(
                            "the events of {} are stored without their tags; give actors whose events are queried by"
                                    + " tag a journal plugin of their own",
                            given.persistenceId());
        }
        PersistentRepr event = given.payload() instanceof Tagged tagged ? given.withPayload(tagged.payload()) : given;
        return StoredMessages.bytes(event, now)
                .orElseGet(
                        () -> serialization.serialize(event.withTimestamp(now)).get());
    }

    /** A failure is everybody's: it is the disk's, or LevelDB's. */
    void writeWaiting() {
        if (waiting.isEmpty()) {
            return;
        }
        List<Waiting> all = List.copyOf(waiting);
        waiting.clear();
        waitingIds.clear();
        try {
            commit(all);
        } catch (IOException | RuntimeException e) {
            all.forEach(each -> each.written().failure(e));
            return;
        }
        all.forEach(each ->
                numbers.cacheCounter(each.write().persistenceId(), each.write().highestSequenceNr()));
        all.forEach(each -> each.written().success(Optional.empty()));
    }

    private void commit(List<Waiting> all) throws IOException {
        StoredHistories histories = new StoredHistories(db, numbers);
        try (WriteBatch batch = db.createWriteBatch()) {
            for (Waiting each : all) {
                String id = each.write().persistenceId();
                histories.append(batch, id, each.write().lowestSequenceNr(), each.stored());
                index(id, CollectionConverters.asJava(each.write().payload()), batch);
            }
            numbers.commit(batch, durably);
        } finally {
            marks.batchEnded();
        }
    }

    private void index(String persistenceId, List<PersistentRepr> events, WriteBatch batch) {
        marks.note(batch, persistenceId);
        if (!GraphHistories.isGraph(persistenceId)) {
            return;
        }
        String key = GraphHistories.keyOf(persistenceId);
        changed.note(key);
        for (PersistentRepr event : events) {
            if (event.payload() instanceof JournalRecord record) {
                IndexedStates.enteredWith(record).ifPresent(state -> IndexKeys.put(batch::put, key, state));
            }
        }
    }

    @Override
    public Future<Void> doAsyncDeleteMessagesTo(String persistenceId, long last) {
        writeWaiting();
        try (WriteBatch batch = db.createWriteBatch()) {
            new StoredHistories(db, numbers).deleteTo(batch, persistenceId, last);
            numbers.commit(batch, durably);
            return Future.successful(null);
        } catch (IOException | RuntimeException e) {
            return Futures.failed(e);
        }
    }

    /**
     * In the journal's own thread: one look into the database takes less than waking another thread for it. It comes before each
     * replay, which must see what was given to be written before.
     */
    @Override
    public Future<Long> doAsyncReadHighestSequenceNr(String persistenceId, long from) {
        return Future.successful(lastEvent(persistenceId));
    }

    /** Another thread reads, and meanwhile the history may be deleted and its number given to another one. */
    @Override
    public Future<Void> doAsyncReplayMessages(
            String persistenceId, long from, long to, long most, Consumer<PersistentRepr> receiver) {
        long before = numbers.drops();
        Optional<Integer> number = numbers.find(persistenceId);
        if (number.isEmpty()) {
            return Future.successful(null);
        }
        LevelDbKey first = LevelDbKey.event(number.get(), Math.max(1, from));
        return Futures.future(
                () -> {
                    replays.read(first, to, most, stored -> {
                        PersistentRepr event = serialization
                                .deserialize(stored, PersistentRepr.class)
                                .get();
                        if (numbers.drops() == before || event.persistenceId().equals(persistenceId)) {
                            receiver.accept(event);
                        }
                    });
                    return null;
                },
                replayDispatcher);
    }

    @Override
    public void postStop() {
        try (db;
                marks) {
            replays.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
