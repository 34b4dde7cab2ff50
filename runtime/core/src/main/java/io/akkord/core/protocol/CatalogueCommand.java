package io.akkord.core.protocol;

import io.akkord.core.access.Quota;
import io.akkord.core.allocation.SlotClaim;
import io.akkord.core.coordination.Request;
import io.akkord.core.quota.Usage;

/** What the catalogue of graphs understands. */
public sealed interface CatalogueCommand {

    /** From a supervisor, before a submission is acknowledged. Answer: {@link CatalogueReply.Entered}. */
    record EnterGraph(String graph, Recipient<CatalogueReply> replyTo) implements CatalogueCommand {}

    /** From a supervisor that has ended. */
    record LeaveGraph(String graph, String outcome, long endedMillis, Recipient<CatalogueReply> replyTo)
            implements CatalogueCommand {}

    /** From a supervisor that was woken. */
    record GraphAwake(String graph) implements CatalogueCommand {}

    /** From a supervisor that ends before its graph does, or whose graph is passivated no more: wake it. */
    record GraphAsleep(String graph) implements CatalogueCommand {}

    /** From the supervisor of a passivated graph: it need not be woken before this wall time. */
    record WakeLater(String graph, long wallMillis) implements CatalogueCommand {}

    /** From a supervisor that was told to delete its graph: nothing of it is left. */
    record GraphGone(String graph) implements CatalogueCommand {}

    /** From a supervisor that was told to delete its graph: it has not ended, or is damaged, and stays. */
    record GraphStays(String graph) implements CatalogueCommand {}

    /** From a gateway. Answer: {@link CatalogueReply.Listing}. */
    record ListGraphs(Recipient<CatalogueReply> replyTo) implements CatalogueCommand {}

    /** From a gateway: see {@link GatewayCommand.Coordinate}. */
    record ToArbiter(Request request, Recipient<ClientReply> replyTo) implements CatalogueCommand {}

    /** From a gateway, before a graph of an owner with a quota is submitted. Answer: {@link CatalogueReply.Admission}. */
    record AdmitGraph(String graph, String owner, Quota quota, Recipient<CatalogueReply> replyTo)
            implements CatalogueCommand {}

    /** From the supervisor of such a graph, each second. */
    record ReportUsage(Usage usage) implements CatalogueCommand {}

    /** From a supervisor that uses or needs slots, each second and after changes. Answers, if any: {@link CatalogueReply.Allocated}. */
    record ClaimSlots(SlotClaim claim, Recipient<CatalogueReply> replyTo) implements CatalogueCommand {}

    /** From a supervisor that has passivated its queued graph. It is woken for its turn, or at this wall time if that is earlier. */
    record QueueGraph(SlotClaim claim, long wallMillis) implements CatalogueCommand {}

    /** From a supervisor that has claimed slots, when its run has ended. */
    record ReleaseSlots(String graph) implements CatalogueCommand {}

    /** Messages that stay on the node. */
    non-sealed interface Local extends CatalogueCommand {}
}
