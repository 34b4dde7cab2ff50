package io.akkord.actors.admin;

import akka.actor.Props;
import akka.persistence.AbstractPersistentActor;
import akka.persistence.Recovery;
import akka.persistence.RecoveryCompleted;
import io.akkord.actors.protocol.AdminCommand;
import io.akkord.actors.protocol.AdminReply;
import scala.Option;

/**
 * Tells the number of a history's last event, and ends. That is always the end of a commit, which no query says; Akka tells it to a
 * persistent actor that replays nothing.
 */
final class HistoryEnd extends AbstractPersistentActor {

    private final AdminCommand.GetEnd question;

    private HistoryEnd(AdminCommand.GetEnd question) {
        this.question = question;
    }

    static Props props(AdminCommand.GetEnd question) {
        return Props.create(HistoryEnd.class, () -> new HistoryEnd(question));
    }

    @Override
    public String persistenceId() {
        return question.history();
    }

    @Override
    public Recovery recovery() {
        return Recovery.none();
    }

    @Override
    public Receive createReceiveRecover() {
        return receiveBuilder()
                .match(RecoveryCompleted.class, completed -> {
                    question.replyTo().tell(new AdminReply.End(lastSequenceNr()));
                    getContext().stop(getSelf());
                })
                .build();
    }

    @Override
    public Receive createReceive() {
        return receiveBuilder().build();
    }

    @Override
    public void onRecoveryFailure(Throwable cause, Option<Object> event) {
        question.replyTo().tell(new AdminReply.Failed(cause.toString()));
    }
}
