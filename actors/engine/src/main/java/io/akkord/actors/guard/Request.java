package io.akkord.actors.guard;

import akka.actor.typed.ActorRef;
import io.akkord.actors.protocol.AdminCommand;
import io.akkord.actors.serialization.ActorRecipient;
import io.akkord.core.access.Action;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.GatewayCommand;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.protocol.Recipient;
import java.util.Optional;

/**
 * What a command asks for, in the terms of rights.
 *
 * @param target the graph, the node, or the hash of the code; empty if there is none
 * @param asker where the answer goes; empty for what nodes tell each other
 */
record Request(Action action, String target, Optional<ActorRef<?>> asker) {

    private Request(Action action, String target, ActorRef<?> asker) {
        this(action, target, Optional.of(asker));
    }

    static Request of(GatewayCommand command) {
        return switch (command) {
            case GatewayCommand.ToGraph to -> of(to.graph(), to.command());
            case GatewayCommand.DeleteGraph delete -> new Request(Action.DELETE, delete.graph(), delete.replyTo());
            case GatewayCommand.ListAll list -> new Request(Action.VIEW, "", list.replyTo());
            case GatewayCommand.ListIds list -> new Request(Action.VIEW, "", list.replyTo());
            case GatewayCommand.UseOutbox use ->
                new Request(use.signal() ? Action.SIGNAL : Action.SUBMIT, use.graph(), use.replyTo());
            case GatewayCommand.FindStart find -> new Request(Action.VIEW, "", find.replyTo());
            case GatewayCommand.ReadOutbox read -> new Request(Action.READ_JOURNAL, "the outbox", read.replyTo());
            case GatewayCommand.AskToLeave ask -> new Request(Action.DRAIN, ask.node(), ask.replyTo());
            case GatewayCommand.OfferCode offer -> new Request(Action.SEND_CODE, "", offer.replyTo());
            case GatewayCommand.StoreCode store ->
                new Request(Action.SEND_CODE, store.part().hash(), store.replyTo());
            case GatewayCommand.Coordinate coordinate -> new Request(Action.COORDINATE, "", coordinate.replyTo());
            case GatewayCommand.PruneHistory _,
                    GatewayCommand.ConnectBack _,
                    GatewayCommand.Signed _,
                    GatewayCommand.Local _ -> new Request(Action.ACT_AS_NODE, "", Optional.empty());
        };
    }

    private static Request of(String graph, GraphCommand command) {
        Action action = switch (command) {
            case GraphCommand.SubmitPart part -> part.sequence() > 0 ? Action.EXTEND : Action.SUBMIT;
            case GraphCommand.Question _, GraphCommand.Report _, GraphCommand.Subscription _, GraphCommand.GetTask _ ->
                Action.VIEW;
            case GraphCommand.SubmitGraph _, GraphCommand.SignalWithStart _ -> Action.SUBMIT;
            case GraphCommand.ExtendGraph _, GraphCommand.SealGraph _ -> Action.EXTEND;
            case GraphCommand.SetSchedule _ -> Action.SCHEDULE;
            case GraphCommand.TriggerRun _ -> Action.TRIGGER;
            case GraphCommand.BackfillRuns _ -> Action.BACKFILL;
            case GraphCommand.SignalPart _, GraphCommand.SendSignal _ -> Action.SIGNAL;
            case GraphCommand.CancelGraph _, GraphCommand.RequestCancel _ -> Action.CANCEL;
            case GraphCommand.PauseGraph _ -> Action.PAUSE;
            case GraphCommand.UnpauseGraph _ -> Action.RESUME;
            case GraphCommand.ReassignGraph _ -> Action.REASSIGN;
            case GraphCommand.RetryNow _, GraphCommand.RetryGraph _, GraphCommand.RetryTask _ -> Action.RETRY_TASK;
            case GraphCommand.ResetWorkflow _ -> Action.RESET;
            case GraphCommand.ReplaceCode _, GraphCommand.AcceptCode _ -> Action.ACCEPT_CODE;
            case GraphCommand.CancelTask _ -> Action.CANCEL_TASK;
            case GraphCommand.ResolveDivergence _ -> Action.RESOLVE_DIVERGENCE;
            case GraphCommand.DeclareLost _ -> Action.DECLARE_LOST;
            case GraphCommand.GetStored _,
                    GraphCommand.WorkerFrame _,
                    GraphCommand.WakeGraph _,
                    GraphCommand.PruneGraph _,
                    GraphCommand.Local _ -> Action.ACT_AS_NODE;
        };
        return command instanceof GraphCommand.OfClient asked
                ? new Request(action, graph, asked.replyTo())
                : new Request(action, graph, Optional.empty());
    }

    static Request of(AdminCommand command) {
        return switch (command) {
            case AdminCommand.ConvertSignal _ -> new Request(Action.CONVERT_SIGNAL, "", command.replyTo());
            case AdminCommand.ReadStateFile read ->
                new Request(Action.READ_JOURNAL, "the state of " + read.file().split("\\.", 2)[0], read.replyTo());
            case AdminCommand.ReadCode _ -> new Request(Action.READ_JOURNAL, "sent code", command.replyTo());
            case AdminCommand.ReadEvents read -> new Request(Action.READ_JOURNAL, read.history(), read.replyTo());
            case AdminCommand.GetLoad _,
                    AdminCommand.GetPools _,
                    AdminCommand.GetWorkload _,
                    AdminCommand.GetActivity _,
                    AdminCommand.GetNodes _,
                    AdminCommand.ListHistories _,
                    AdminCommand.ListNames _,
                    AdminCommand.SearchGraphs _,
                    AdminCommand.Identify _,
                    AdminCommand.GetEnd _,
                    AdminCommand.ListStateFiles _,
                    AdminCommand.LocateResults _,
                    AdminCommand.ReadMeasurements _,
                    AdminCommand.Signed _ -> new Request(Action.VIEW, "", command.replyTo());
        };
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
