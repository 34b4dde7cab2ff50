package io.akkord.actors.protocol;

import akka.actor.typed.ActorRef;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.akkord.core.access.Pass;
import io.akkord.core.admin.GraphQuery;
import io.akkord.core.admin.WorkerActivity;
import io.akkord.core.graph.ProgramCode;

/** What operators ask a node. */
public sealed interface AdminCommand {

    ActorRef<AdminReply> replyTo();

    /** To any node. Answer: {@link AdminReply.Load}. */
    record GetLoad(ActorRef<AdminReply> replyTo) implements AdminCommand {}

    /**
     * Asks what the pools use. The answer is {@link AdminReply.Pools}.
     *
     * @param ofAll whether the receiver asks all coordinators, one of which has the allocator
     */
    record GetPools(boolean ofAll, boolean withHistory, ActorRef<AdminReply> replyTo) implements AdminCommand {}

    /**
     * Answer: {@link AdminReply.Workload}.
     *
     * @param targetMillis in which the expected work is to be done
     * @param ofAll of the whole cluster, which a coordinator is asked; else of the node alone
     */
    record GetWorkload(long targetMillis, boolean ofAll, ActorRef<AdminReply> replyTo) implements AdminCommand {}

    /** With {@code ofAll} as in {@link GetWorkload}. Answer: {@link AdminReply.Activity}. */
    record GetActivity(WorkerActivity.Query query, boolean ofAll, ActorRef<AdminReply> replyTo)
            implements AdminCommand {}

    /**
     * Makes a value of a program's class from text. Answer: {@link AdminReply.Converted}, or Refused.
     *
     * @param anywhere whether the node, a coordinator, is to find a worker that has the class
     */
    record ConvertSignal(ProgramCode program, String type, String text, boolean anywhere, ActorRef<AdminReply> replyTo)
            implements AdminCommand {}

    /** To a coordinator, as are all that follow. Answer: {@link AdminReply.Nodes}. */
    record GetNodes(ActorRef<AdminReply> replyTo) implements AdminCommand {}

    /** Answer: {@link AdminReply.Histories}, with the persistence ids behind this one. */
    record ListHistories(String behind, ActorRef<AdminReply> replyTo) implements AdminCommand {}

    /** Answer: {@link AdminReply.Names}, behind this key. */
    record ListNames(String behind, ActorRef<AdminReply> replyTo) implements AdminCommand {}

    /** Answer: {@link AdminReply.Found}. */
    record SearchGraphs(GraphQuery query, String cursor, int limit, ActorRef<AdminReply> replyTo)
            implements AdminCommand {}

    /** Has to be {@link Signed}. Answer: {@link AdminReply.Identified}. */
    record Identify(ActorRef<AdminReply> replyTo) implements AdminCommand {}

    /** Answer: {@link AdminReply.End}. */
    record GetEnd(String history, ActorRef<AdminReply> replyTo) implements AdminCommand {}

    /**
     * Answer: {@link AdminReply.Events}, with what fits of the next events.
     *
     * @param from number of the first that is wanted; if that was deleted, the answer begins with the first that was not
     * @param offset how many bytes of it the asker has
     * @param count how many events are to be read at most
     * @param last number of the last event that is wanted at all
     */
    record ReadEvents(String history, long from, int offset, int count, long last, ActorRef<AdminReply> replyTo)
            implements AdminCommand {}

    /** Answer: {@link AdminReply.StateFileNames}, with those behind this one. */
    record ListStateFiles(String stream, String behind, ActorRef<AdminReply> replyTo) implements AdminCommand {}

    /** Answer: {@link AdminReply.StateBytes}. */
    record ReadStateFile(String file, long offset, ActorRef<AdminReply> replyTo) implements AdminCommand {}

    /** Reads a file of sent code. Answer: {@link AdminReply.StateBytes}. */
    record ReadCode(String hash, long offset, ActorRef<AdminReply> replyTo) implements AdminCommand {}

    /** Answer: {@link AdminReply.ResultsAt}. */
    record LocateResults(ActorRef<AdminReply> replyTo) implements AdminCommand {}

    /** Answer: {@link AdminReply.Measurements}, behind the place that the last one gave; 0 and 0 at first. */
    record ReadMeasurements(long file, long offset, ActorRef<AdminReply> replyTo) implements AdminCommand {}

    /** As {@link GatewayCommand.Signed}. */
    record Signed(
            Pass pass,

            @JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
            @JsonSubTypes({
                @JsonSubTypes.Type(value = GetLoad.class, name = "GetLoad"),
                @JsonSubTypes.Type(value = GetPools.class, name = "GetPools"),
                @JsonSubTypes.Type(value = GetActivity.class, name = "GetActivity"),
                @JsonSubTypes.Type(value = ConvertSignal.class, name = "ConvertSignal"),
                @JsonSubTypes.Type(value = GetWorkload.class, name = "GetWorkload"),
                @JsonSubTypes.Type(value = GetNodes.class, name = "GetNodes"),
                @JsonSubTypes.Type(value = ListHistories.class, name = "ListHistories"),
                @JsonSubTypes.Type(value = ListNames.class, name = "ListNames"),
                @JsonSubTypes.Type(value = SearchGraphs.class, name = "SearchGraphs"),
                @JsonSubTypes.Type(value = Identify.class, name = "Identify"),
                @JsonSubTypes.Type(value = GetEnd.class, name = "GetEnd"),
                @JsonSubTypes.Type(value = ReadEvents.class, name = "ReadEvents"),
                @JsonSubTypes.Type(value = ListStateFiles.class, name = "ListStateFiles"),
                @JsonSubTypes.Type(value = ReadStateFile.class, name = "ReadStateFile"),
                @JsonSubTypes.Type(value = ReadCode.class, name = "ReadCode"),
                @JsonSubTypes.Type(value = LocateResults.class, name = "LocateResults"),
                @JsonSubTypes.Type(value = ReadMeasurements.class, name = "ReadMeasurements")
            })
            AdminCommand command)
            implements AdminCommand {

        @Override
        public ActorRef<AdminReply> replyTo() {
            return command.replyTo();
        }
    }
}
