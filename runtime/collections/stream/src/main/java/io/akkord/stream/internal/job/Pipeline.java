package io.akkord.stream.internal.job;

import io.akkord.stream.internal.plan.Branch;
import io.akkord.stream.internal.plan.Head;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;

/** A program as a user has built it: for each sink, the trees of operations that lead to it. The main sink comes first. */
public record Pipeline(List<Target> targets, Settings settings) {

    public record Target(Job.Output output, List<Branch> branches) {}

    /** @param shares whether a source or operator that several branches use becomes one stage */
    public Job compile(boolean shares) {
        Compiler compiler = new Compiler(shares, new ArrayList<>(), new IdentityHashMap<>());
        for (int output = 0; output < targets.size(); output++) {
            for (Branch branch : targets.get(output).branches()) {
                compiler.stageOf(branch.head()).edges().add(new Edge.ToSink(branch.steps(), output));
            }
        }
        return new Job(compiler.stages, targets.stream().map(Target::output).toList(), settings);
    }

    private record Compiler(boolean shares, List<Stage> stages, IdentityHashMap<Head, Stage> known) {

        Stage stageOf(Head head) {
            Stage stage = shares ? known.get(head) : null;
            if (stage == null) {
                stage = head instanceof Head.Read read
                        ? new Stage.Read(read, new ArrayList<>())
                        : keyed((Head.Operate) head);
                stages.add(stage);
                known.put(head, stage);
            }
            return stage;
        }

        Stage keyed(Head.Operate head) {
            List<Stage> feeders = head.inputs().stream()
                    .map(input -> stageOf(input.branch().head()))
                    .toList();
            // The order of a union does not matter.
            long functions = FunctionHash.of(head.operator());
            for (int i = 0; i < feeders.size(); i++) {
                Head.Input input = head.inputs().get(i);
                Optional<Long> earlier =
                        feeders.get(i) instanceof Stage.Keyed feeder ? feeder.functions() : Optional.empty();
                functions += FunctionHash.of(
                        List.of(earlier, input.branch().steps(), input.side(), input.key(), input.value()));
                feeders.get(i)
                        .edges()
                        .add(new Edge.ToOperator(
                                input.branch().steps(),
                                stages.size(),
                                i,
                                head.operator(),
                                input.side(),
                                input.key(),
                                input.value()));
            }
            return new Stage.Keyed(
                    head.operator(), head.name(), head.declared(), new ArrayList<>(), Optional.of(functions));
        }
    }
}
