package io.akkord.table.internal.query;

import io.akkord.table.internal.source.TableFacts;
import io.akkord.table.internal.stage.Input;
import io.akkord.table.internal.stage.Origin;
import io.akkord.table.internal.stage.Plan;
import io.akkord.table.internal.stage.Slice;
import io.akkord.table.internal.stage.Stage;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A plan for people.
 *
 * @param finalStages the stages after so many may change when real sizes are known
 * @param profiles by stage; empty unless the query has run
 */
record PlanText(
        Plan plan, Map<Integer, Relation.Computed> leaves, int finalStages, Map<Integer, StageProfile> profiles) {
    private static final int INDENT = 2;

    String text() {
        Stream<String> stages = IntStream.range(0, plan.stages().size()).mapToObj(this::stage);
        return Stream.of(
                        leaves.values().stream().map(PlanText::source),
                        plan.remarks().stream().map(remark -> remark + "\n"),
                        stages)
                .flatMap(Function.identity())
                .collect(Collectors.joining());
    }

    private static String source(Relation.Computed leaf) {
        TableFacts facts = leaf.facts();
        return facts.label() + ": " + Stage.count(leaf.partitions().size(), "partition") + ", about "
                + Stage.count(facts.rows(), "row") + "\n"
                + String.join("\n", facts.guesses()).indent(INDENT);
    }

    private String stage(int index) {
        Stage stage = plan.stages().get(index);
        String note =
                index == finalStages ? "\nThe following stages are planned again when the real sizes are known.\n" : "";
        return note + "\nstage " + (index + 1) + ": " + stage.summary() + "\n"
                + Optional.ofNullable(profiles.get(index))
                        .map(StageProfile::text)
                        .orElse("")
                        .indent(INDENT)
                + (stage.inputs().stream().map(this::input).collect(Collectors.joining()) + stage.select())
                        .indent(INDENT);
    }

    private String input(Input input) {
        Origin origin = input.origin();
        String share = switch (input.share()) {
            case PARTITION -> input.slices().isEmpty() ? "a partition" : "one or more partitions";
            case BUCKET -> input.slices().map(slices -> share(slices, origin)).orElse("a bucket");
            case ALL -> "all";
        };
        String name = origin.isStage()
                ? "stage " + (origin.index() + 1)
                : Objects.requireNonNull(leaves.get(origin.index())).facts().label();
        String files = input.pathConditions().isEmpty()
                ? ""
                : ", only files with " + String.join(" AND ", input.pathConditions());
        return "-- " + input.name() + " is " + share + " of " + name + files
                + (input.keyFilters().isPresent() ? ", pruned by the keys of a join" : "") + "\n";
    }

    private static String share(List<Slice> slices, Origin origin) {
        if (slices.stream().allMatch(slice -> slice.writers() == origin.partitions())) {
            return "one or more buckets";
        }
        return slices.stream().allMatch(slice -> slice.writers() == 1 && slice.bucketCount() > 1)
                ? "a partition"
                : "one or more buckets, or a split of a skewed bucket,";
    }
}
