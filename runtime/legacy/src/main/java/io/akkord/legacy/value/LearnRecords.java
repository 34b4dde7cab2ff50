package io.akkord.legacy.value;

import io.akkord.api.Task;
import io.akkord.learn.tree.internal.lightgbm.BoostingOptions;
import io.akkord.learn.tree.internal.lightgbm.Growth;
import io.akkord.learn.tree.internal.lightgbm.Objective;
import io.akkord.learn.tree.internal.rows.Footprint;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The changes of the records of learning. */
final class LearnRecords {

    private static final String TRAITS = "io.akkord.learn.data.DatasetTraits";
    private static final String DETAILS = "io.akkord.learn.tree.lightgbm.TreeDetails";
    private static final List<String> OF_TRAITS = List.of("splitKey", "unlearnable", "mergedColumns");

    private static final Placeholder SHARD_BYTES =
            new Placeholder("shardBytes", "pileBytes", 32L << 20, "explicitShardBytes");
    private static final Placeholder LOGISTIC_BYTES =
            new Placeholder("shardBytes", "pileBytes", 4L << 20, "explicitShardBytes");
    private static final Placeholder SHARD_ROWS = new Placeholder("shardRows", "pileRows", 5000, "explicitShardRows");
    private static final Placeholder STRETCH = new Placeholder("stretch", "stretch", 100, "explicitStretch");

    /** A forest without a limit had this one in its growth. */
    private static final int FOREST_LEAVES = 4096;

    static final Map<String, RecordChange> CHANGES = Map.ofEntries(
            Map.entry(
                    "io.akkord.learn.linear.LogisticRegression",
                    RecordChange.ofMembers(LOGISTIC_BYTES::read, LOGISTIC_BYTES::write)),
            Map.entry(
                    "io.akkord.learn.svm.Svm",
                    RecordChange.ofMembers(
                            svm -> SHARD_ROWS.read(svm).with("allowsCascade", true),
                            svm -> SHARD_ROWS.write(svm).without("allowsCascade"))),
            Map.entry(
                    "io.akkord.learn.evaluate.Judge",
                    RecordChange.ofAdded("refusesUnknown", "refusesPositions", "refusesEstimates", "keepsAll")),
            Map.entry(
                    "io.akkord.learn.svm.LinearSvm",
                    RecordChange.ofMembers(
                            svm -> SHARD_BYTES.read(svm).without("seed"),
                            svm -> SHARD_BYTES.write(svm).with("seed", 0L))),
            Map.entry(
                    "io.akkord.learn.tree.Forest",
                    RecordChange.ofMembers(LearnRecords::readForest, LearnRecords::writeForest)),
            Map.entry(
                    "io.akkord.learn.tree.Boosting",
                    RecordChange.ofMembers(LearnRecords::readBoosting, LearnRecords::writeBoosting)),
            Map.entry(
                    "io.akkord.learn.tree.lightgbm.BoostingOptions",
                    RecordChange.ofMembers(
                            options -> options.with("categories", Optional.of(options.get("categories"))),
                            options -> options.with(
                                    "categories",
                                    options.<Optional<List<String>>>get("categories")
                                            .orElse(List.of())))),
            Map.entry(
                    "io.akkord.learn.tree.TreeModel",
                    RecordChange.ofMembers(LearnRecords::readTrees, LearnRecords::writeTrees)),
            Map.entry(DETAILS, RecordChange.MERGED),
            Map.entry(
                    "io.akkord.learn.data.Dataset",
                    RecordChange.ofMembers(LearnRecords::readDataset, LearnRecords::writeDataset)),
            Map.entry(TRAITS, RecordChange.MERGED));

    /**
     * An option that was not set had a default in its member. If the user had set that very value, a second member had it too.
     *
     * @param option today's optional member
     */
    private record Placeholder(String option, String member, Object unset, String explicit) {

        OldRecord read(OldRecord stored) {
            Object value = stored.get(member);
            return stored.without(member, explicit)
                    .with(option, value.equals(unset) ? stored.get(explicit) : Optional.of(value));
        }

        OldRecord write(OldRecord present) {
            Optional<Object> value = present.get(option);
            return present.without(option)
                    .with(member, value.orElse(unset))
                    .with(explicit, value.filter(unset::equals));
        }
    }

    private LearnRecords() {}

    /** Returns the call that stood for a check of a tree learner's memory, which divided the rows if they did not fit. */
    static Task<?> asSharding(Task<?> call) {
        return Task.call(
                        Footprint::chooseShards,
                        TableCalls.<Footprint>argument(call, 0),
                        TableCalls.<Integer>argument(call, 1),
                        TableCalls.<Integer>argument(call, 2),
                        TableCalls.<String>argument(call, 3))
                .impure();
    }

    private static OldRecord readForest(OldRecord forest) {
        int leaves = forest.<Growth>get("growth").leaves();
        return SHARD_BYTES.read(leaves == FOREST_LEAVES ? forest : forest.with("leaves", Optional.of(leaves)));
    }

    private static OldRecord writeForest(OldRecord forest) {
        return SHARD_BYTES.write(forest.with(
                "leaves", forest.<Optional<Integer>>get("leaves").filter(leaves -> leaves == FOREST_LEAVES)));
    }

    private static OldRecord readBoosting(OldRecord boosting) {
        Optional<BoostingOptions> options = boosting.get("options");
        return SHARD_BYTES.read(STRETCH.read(boosting)).with("options", options.orElse(BoostingOptions.NONE));
    }

    private static OldRecord writeBoosting(OldRecord boosting) {
        BoostingOptions options = boosting.get("options");
        return SHARD_BYTES
                .write(STRETCH.write(boosting))
                .with("options", Optional.of(options).filter(given -> !given.equals(BoostingOptions.NONE)));
    }

    private static OldRecord usualDetails(OldRecord model) {
        return new OldRecord(DETAILS)
                .with("objective", Objective.usualFor(model.get("target"), model.get("isForest")))
                .with("shards", 1)
                .with("curve", Optional.empty());
    }

    private static OldRecord readTrees(OldRecord model) {
        OldRecord details = model.<Optional<OldRecord>>get("details").orElseGet(() -> usualDetails(model));
        return model.without("details")
                .with("objective", details.get("objective"))
                .with("shards", details.get("shards"))
                .with("learningCurve", details.get("curve"));
    }

    private static OldRecord writeTrees(OldRecord model) {
        OldRecord details = new OldRecord(DETAILS)
                .with("objective", model.get("objective"))
                .with("shards", model.get("shards"))
                .with("curve", model.get("learningCurve"));
        return model.without("objective", "shards", "learningCurve")
                .with("details", Optional.of(details).filter(given -> !given.equals(usualDetails(model))));
    }

    private static OldRecord readDataset(OldRecord stored) {
        Optional<OldRecord> traits = stored.get("traits");
        OldRecord dataset = stored.without("traits");
        for (String name : OF_TRAITS) {
            dataset = dataset.with(
                    name, traits.<Optional<?>>map(given -> given.get(name)).orElse(Optional.empty()));
        }
        return dataset;
    }

    private static OldRecord writeDataset(OldRecord present) {
        OldRecord traits = new OldRecord(TRAITS);
        OldRecord dataset = present.without("isSplit");
        for (String name : OF_TRAITS) {
            traits = traits.with(name, present.get(name));
            dataset = dataset.without(name);
        }
        return dataset.with(
                "traits",
                Optional.of(traits)
                        .filter(given -> !given.members().values().stream().allMatch(Optional.empty()::equals)));
    }
}
