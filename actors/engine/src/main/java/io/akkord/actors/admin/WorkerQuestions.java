package io.akkord.actors.admin;

import akka.actor.Address;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.DispatcherSelector;
import io.akkord.actors.membership.Addresses;
import io.akkord.actors.protocol.AdminCommand;
import io.akkord.actors.protocol.AdminReply;
import io.akkord.actors.statistics.ObservedWorker;
import io.akkord.core.admin.WorkerActivity;
import io.akkord.core.graph.Conventions;
import io.akkord.core.graph.ProgramCode;
import io.akkord.core.protocol.DirectoryCommand;
import io.akkord.execution.allow.AllowList;
import io.akkord.execution.value.ValueCodec;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Answers the questions of operators that only workers can answer: for this node's worker, or by asking all of them. */
record WorkerQuestions(
        ActorSystem<?> system, ActorRef<DirectoryCommand> directory, Optional<? extends ObservedWorker> host) {
    CompletionStage<AdminReply> activity(AdminCommand.GetActivity get) {
        CompletionStage<WorkerActivity> found = get.ofAll()
                ? new NodeSurvey(system)
                        .workers(directory)
                        .thenCompose(workers ->
                                NodeSurvey.all(workers.stream().map(worker -> activityOf(worker, get.query()))))
                        .thenApply(WorkerActivity::of)
                : ownActivity(get.query());
        return found.thenApply(AdminReply.Activity::new);
    }

    private CompletionStage<WorkerActivity> activityOf(Address worker, WorkerActivity.Query query) {
        return isOwn(worker)
                ? ownActivity(query)
                : new NodeSurvey(system)
                        .ask(worker, asker -> new AdminCommand.GetActivity(query, false, asker))
                        .handle((reply, silent) -> reply instanceof AdminReply.Activity told
                                ? told.activity()
                                : new WorkerActivity(List.of(), 0, List.of(), List.of(Addresses.of(worker))));
    }

    private CompletionStage<WorkerActivity> ownActivity(WorkerActivity.Query query) {
        return blocking(
                () -> host.map(own -> own.activity(query, Addresses.of(system))).orElse(WorkerActivity.NONE));
    }

    /** A coordinator without a worker loads no code of users, but it can make the values of the JDK. */
    CompletionStage<AdminReply> convert(AdminCommand.ConvertSignal signal) {
        return blocking(() -> SignalText.convert(codec(signal.program()), signal.type(), signal.text()))
                .thenCompose(own -> own instanceof AdminReply.Failed && signal.anywhere()
                        ? new NodeSurvey(system).workers(directory).thenCompose(workers -> convertAt(workers, signal))
                        : CompletableFuture.completedStage(own));
    }

    private ValueCodec codec(ProgramCode program) {
        return host.map(own -> own.codec(program))
                .orElseGet(
                        () -> new ValueCodec(AllowList.of(List.of()), getClass().getClassLoader()))
                .forGraph(Conventions.DEFAULT);
    }

    /** Workers are asked one after the other until one has the class. */
    private CompletionStage<AdminReply> convertAt(List<Address> workers, AdminCommand.ConvertSignal signal) {
        if (workers.isEmpty()) {
            return CompletableFuture.completedStage(new AdminReply.Refused("no worker that has and allows the class "
                    + signal.type() + " answers, so the signal's value cannot be created; check the name of"
                    + " the class, or start such a worker"));
        }
        Supplier<CompletionStage<AdminReply>> others = () -> convertAt(workers.subList(1, workers.size()), signal);
        return isOwn(workers.getFirst())
                ? others.get()
                : new NodeSurvey(system)
                        .ask(
                                workers.getFirst(),
                                asker -> new AdminCommand.ConvertSignal(
                                        signal.program(), signal.type(), signal.text(), false, asker))
                        .exceptionally(silent -> new AdminReply.Failed(silent.toString()))
                        .thenCompose(reply -> reply instanceof AdminReply.Failed
                                ? others.get()
                                : CompletableFuture.completedStage(reply));
    }

    private boolean isOwn(Address worker) {
        return worker.hasLocalScope() || worker.equals(system.address());
    }

    private <T> CompletionStage<T> blocking(Supplier<T> work) {
        return CompletableFuture.supplyAsync(work, system.dispatchers().lookup(DispatcherSelector.blocking()));
    }
}
