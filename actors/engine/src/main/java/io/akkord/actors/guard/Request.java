package io.akkord.actors.guard;

import akka.actor.typed.ActorRef;
import io.akkord.actors.protocol.AdminCommand;
import io.akkord.actors.serialization.ActorRecipient;
import io.akkord.core.access.Action;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.GatewayCommand;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.protocol.Recipient;
import java.util.Map;
import java.util.Optional;

/**
 * What a command asks for, in the terms of rights.
 *
 * @param target the graph, the node, or the hash of the code; empty if there is none
 * @param asker where the answer goes; empty for what nodes tell each other
 */
record Request(Action action, String target, Optional<ActorRef<?>> asker) {

    /** What is not here is said by nodes only. */
    private static final Map<Class<? extends GraphCommand>, Action> OF_GRAPHS = Map.ofEntries(
            Map.entry(GraphCommand.GetStatus.class, Action.VIEW),
            Map.entry(GraphCommand.DescribeGraph.class, Action.VIEW),
            Map.entry(GraphCommand.GetProgram.class, Action.VIEW),
            Map.entry(GraphCommand.GetOutputs.class, Action.VIEW),
            Map.entry(GraphCommand.GetListing.class, Action.VIEW),
            Map.entry(GraphCommand.WatchGraph.class, Action.VIEW),
            Map.entry(GraphCommand.GetResult.class, Action.VIEW),
            Map.entry(GraphCommand.ExplainTask.class, Action.VIEW),
            Map.entry(GraphCommand.GetTask.class, Action.VIEW),
            Map.entry(GraphCommand.GetExposed.class, Action.VIEW),
            Map.entry(GraphCommand.GetTasks.class, Action.VIEW),
            Map.entry(GraphCommand.SubmitPart.class, Action.SUBMIT),
            Map.entry(GraphCommand.SubmitGraph.class, Action.SUBMIT),
            Map.entry(GraphCommand.SignalWithStart.class, Action.SUBMIT),
            Map.entry(GraphCommand.ExtendGraph.class, Action.EXTEND),
            Map.entry(GraphCommand.SealGraph.class, Action.EXTEND),
            Map.entry(GraphCommand.SetSchedule.class, Action.SCHEDULE),
            Map.entry(GraphCommand.TriggerRun.class, Action.TRIGGER),
            Map.entry(GraphCommand.BackfillRuns.class, Action.BACKFILL),
            Map.entry(GraphCommand.SignalPart.class, Action.SIGNAL),
            Map.entry(GraphCommand.SendSignal.class, Action.SIGNAL),
            Map.entry(GraphCommand.CancelGraph.class, Action.CANCEL),
            Map.entry(GraphCommand.RequestCancel.class, Action.CANCEL),
            Map.entry(GraphCommand.PauseGraph.class, Action.PAUSE),
            Map.entry(GraphCommand.UnpauseGraph.class, Action.RESUME),
            Map.entry(GraphCommand.ReassignGraph.class, Action.REASSIGN),
            Map.entry(GraphCommand.RetryNow.class, Action.RETRY_TASK),
            Map.entry(GraphCommand.GetPending.class, Action.VIEW),
            Map.entry(GraphCommand.NameTasks.class, Action.VIEW),
            Map.entry(GraphCommand.RetryGraph.class, Action.RETRY_TASK),
            Map.entry(GraphCommand.PreviewReset.class, Action.VIEW),
            Map.entry(GraphCommand.ResetWorkflow.class, Action.RESET),
            Map.entry(GraphCommand.ReplaceCode.class, Action.ACCEPT_CODE),
            Map.entry(GraphCommand.CancelTask.class, Action.CANCEL_TASK),
            Map.entry(GraphCommand.RetryTask.class, Action.RETRY_TASK),
            Map.entry(GraphCommand.ResolveDivergence.class, Action.RESOLVE_DIVERGENCE),
            Map.entry(GraphCommand.DeclareLost.class, Action.DECLARE_LOST),
            Map.entry(GraphCommand.AcceptCode.class, Action.ACCEPT_CODE));

    private Request(Action action, String target, ActorRef<?> asker) {
        this(action, target, Optional.of(asker));
    }

    static Request of(GatewayCommand command) {
        if (command instanceof GatewayCommand.ToGraph to) {
            return of(to.graph(), to.command());
        } else if (command instanceof GatewayCommand.DeleteGraph delete) {
            return new Request(Action.DELETE, delete.graph(), delete.replyTo());
        } else if (command instanceof GatewayCommand.ListAll list) {
            return new Request(Action.VIEW, "", list.replyTo());
        } else if (command instanceof GatewayCommand.ListIds list) {
            return new Request(Action.VIEW, "", list.replyTo());
        } else if (command instanceof GatewayCommand.UseOutbox use) {
            return new Request(use.signal() ? Action.SIGNAL : Action.SUBMIT, use.graph(), use.replyTo());
        } else if (command instanceof GatewayCommand.FindStart find) {
            return new Request(Action.VIEW, "", find.replyTo());
        } else if (command instanceof GatewayCommand.ReadOutbox read) {
            return new Request(Action.READ_JOURNAL, "the outbox", read.replyTo());
        } else if (command instanceof GatewayCommand.AskToLeave ask) {
            return new Request(Action.DRAIN, ask.node(), ask.replyTo());
        } else if (command instanceof GatewayCommand.OfferCode offer) {
            return new Request(Action.SEND_CODE, "", offer.replyTo());
        } else if (command instanceof GatewayCommand.StoreCode store) {
            return new Request(Action.SEND_CODE, store.part().hash(), store.replyTo());
        } else if (command instanceof GatewayCommand.Coordinate coordinate) {
            return new Request(Action.COORDINATE, "", coordinate.replyTo());
        }
        return new Request(Action.ACT_AS_NODE, "", Optional.empty());
    }

    private static Request of(String graph, GraphCommand command) {
        Action action = command instanceof GraphCommand.SubmitPart part && part.sequence() > 0
                ? Action.EXTEND
                : OF_GRAPHS.getOrDefault(command.getClass(), Action.ACT_AS_NODE);
        return command instanceof GraphCommand.OfClient asked
                ? new Request(action, graph, asked.replyTo())
                : new Request(action, graph, Optional.empty());
    }

    static Request of(AdminCommand command) {
        if (command instanceof AdminCommand.ConvertSignal) {
            return new Request(Action.CONVERT_SIGNAL, "", command.replyTo());
        }

        if (command instanceof AdminCommand.ReadStateFile read) {
            return new Request(
                    Action.READ_JOURNAL, "the state of " + read.file().split("\\.", 2)[0], read.replyTo());
        }
        if (command instanceof AdminCommand.ReadCode) {
            return new Request(Action.READ_JOURNAL, "sent code", command.replyTo());
        }
        return command instanceof AdminCommand.ReadEvents read
                ? new Request(Action.READ_JOURNAL, read.history(), read.replyTo())
                : new Request(Action.VIEW, "", command.replyTo());
    }

    /** Answers the client of a gateway. */
    void refuse(String why) {
        asker.ifPresent(client -> client.unsafeUpcast().tell(new ClientReply.Refused(why)));
    }

    /** Whether it is allowed is nothing for the audit trail if it has no target: code is offered before each graph. */
    boolean isAudited() {
        return action.isAudited() && !target.isEmpty();
    }

    private Request(Action action, String subject, Recipient<?> replyTo) {
        this(action, subject, ActorRecipient.refOf(replyTo));
    }
}
