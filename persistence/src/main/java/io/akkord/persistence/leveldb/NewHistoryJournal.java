package io.akkord.persistence.leveldb;

import akka.actor.ActorRef;
import akka.actor.ActorSystem;
import akka.actor.NoSerializationVerificationNeeded;
import akka.actor.UntypedAbstractActor;
import akka.persistence.JournalProtocol;
import io.akkord.persistence.chain.DirectWrite;

/**
 * The journal plugin of an entity whose history is known to be empty. It answers the recovery at once, which would otherwise wait for
 * the sync that {@link LevelDbJournal} is busy with, and forwards everything else. The first write is rejected if a history exists.
 *
 * <p>The entity must not stop while a write is unanswered, because the recovery of its successor could overtake that write.
 */
public final class NewHistoryJournal extends UntypedAbstractActor {

    /** A write of an entity that has not read its history. */
    record Write(DirectWrite write) implements NoSerializationVerificationNeeded {}

    private final ActorRef journal = LevelDbJournal.of(context().system());

    /** The id of this plugin if the journal is LevelDB, and otherwise the empty id of the default plugin. */
    public static String pluginId(ActorSystem system) {
        String plugin = system.settings().config().getString("akka.persistence.journal.plugin");
        return plugin.equals(LevelDbJournal.PLUGIN) ? "akkord-new-history" : "";
    }

    @Override
    public void onReceive(Object message) {
        if (message instanceof JournalProtocol.ReplayMessages replay) {
            replay.persistentActor().tell(new JournalProtocol.RecoverySuccess(0), self());
        } else {
            journal.forward(DirectWrite.of(message).<Object>map(Write::new).orElse(message), context());
        }
    }
}
