package io.akkord.stream.internal.job;

import io.akkord.stream.internal.plan.Branch;
import io.akkord.stream.internal.plan.Head;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/** A program as a user has built it: for each sink, the trees of operations that lead to it. The main sink comes first. */
public record Pipeline(List<Target> targets, Settings settings) {

    public record Target(Job.Output output, List<Branch> branches) {}

    /** @param shares whether a source or operator that several branches use becomes one stage */
    public Job compile(boolean shares) {
        return compile(shares, Optional.empty());
    }

    /** @param code gives each operator its {@link Stage.Code} */
    public Job compile(boolean shares, Optional<FunctionHash> code) {
        Compiler compiler = new Compiler(shares, code, new ArrayList<>(), new IdentityHashMap<>());
        for (int output = 0; output < targets.size(); output++) {
            for (Branch branch : targets.get(output).branches()) {
                compiler.stageOf(branch.head()).edges().add(new Edge.ToSink(branch.steps(), output));
            }
        }
        return new Job(compiler.stages, targets.stream().map(Target::output).toList(), settings);
    }

    private record Compiler(
            boolean shares, Optional<FunctionHash> code, List<Stage> stages, IdentityHashMap<Head, Stage> known) {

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

            for (int i = 0; i < feeders.size(); i++) {
                Head.Input input = head.inputs().get(i);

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
                    head.operator(),
                    head.name(),
                    head.declared(),
                    new ArrayList<>(),
                    Optional.of(hash(FunctionHash.BY_NAME, head, feeders, Stage.Keyed::functions)),
                    code.map(hash -> new Stage.Code(
                            hash(hash, head, feeders, feeder -> feeder.code().map(Stage.Code::all)),
                            keys(hash, head))));
        }

        /** The order of a union does not matter. */
        static long hash(
                FunctionHash hash,
                Head.Operate head,
                List<Stage> feeders,
                Function<Stage.Keyed, Optional<Long>> ofFeeder) {
            long sum = hash.of(head.operator());
            for (int i = 0; i < feeders.size(); i++) {
                Head.Input input = head.inputs().get(i);
                Optional<Long> earlier =
                        feeders.get(i) instanceof Stage.Keyed feeder ? ofFeeder.apply(feeder) : Optional.empty();
                sum += hash.of(List.of(earlier, input.branch().steps(), input.side(), input.key(), input.value()));
            }
            return sum;
        }

        /** The inputs of one side have the same key function. */
        static List<Long> keys(FunctionHash hash, Head.Operate head) {
            Map<Integer, Long> bySide = new TreeMap<>();
            head.inputs().forEach(input -> bySide.computeIfAbsent(input.side(), _ -> hash.of(input.key())));
            return List.copyOf(bySide.values());
        }
    }
}
