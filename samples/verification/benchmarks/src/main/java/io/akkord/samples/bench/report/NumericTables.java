package io.akkord.samples.bench.report;

import java.util.List;

/** The commands, rows and targets of the sections on models, arrays and images. */
final class NumericTables {

    private static final String SCIKIT = "scikit-learn";
    private static final String LIGHTGBM = "LightGBM";

    /** @param target the largest wanted ratio of Akkord's training time to the peer's */
    private record Model(String name, String data, String peer, double target) {}

    private static final List<Model> MODELS = List.of(
            new Model("forest", "100 trees of depth 10, 100,000 × 20", SCIKIT, 0.5),
            new Model("boosting", "100 rounds, 100,000 × 20", LIGHTGBM, 1.2),
            new Model("svm", "20,000 × 20", SCIKIT, 0.5),
            new Model("network", "20-64-32-1, 10 epochs", SCIKIT, 1),
            new Model("deep-forest", "20,000 × 16, 26 classes", SCIKIT, 0.5),
            new Model("rare-forest", "100,000 × 5, 0.5% fraud", SCIKIT, 0.5),
            new Model("rare-boosting", "the same data", LIGHTGBM, 1.2),
            new Model("category-boosting", "200,000 rows, 1,000 categories", LIGHTGBM, 1.2),
            new Model("one-hot-boosting", "the same data", LIGHTGBM, 1.2),
            new Model("one-hot-logistic", "the same data", SCIKIT, 1),
            new Model("text-forest", "20,000 texts, 8,000 words", SCIKIT, 0.5),
            new Model("text-boosting", "the same data", LIGHTGBM, 1.2),
            new Model("text-logistic", "the same data", SCIKIT, 1));

    private NumericTables() {}

    static Table learn(Runs runs) {
        Lines all = runs.of("bench learn" + Runs.WITH_PEERS);
        Table table = new Table("Case", "Accuracy", "Peer's accuracy", "Time", "Peer's time", "Ratio", "Target");
        for (Model model : MODELS) {
            Lines ours = all.where("case", model.name());
            Lines peer = ours.peer(model.peer());
            table.row(
                    model.name() + ": " + model.data(),
                    ours.get("accuracy", "").withDigits(4),
                    peer.get("value", "").withDigits(4),
                    ours.seconds(),
                    peer.seconds(),
                    ours.seconds().over(peer.seconds()).atMost(model.target()));
        }
        headline(table, Headline.FOREST, all.where("case", "forest"), SCIKIT);
        headline(table, Headline.BOOSTING, all.where("case", "boosting"), LIGHTGBM);
        return table;
    }

    private static void headline(Table table, Headline headline, Lines model, String peer) {
        table.headline(headline, model.seconds(), peer + ": " + model.peer(peer).seconds());
    }

    static Table network(Runs runs) {
        Lines step = runs.of("bench network");
        return Table.ofTargets()
                .row("A training step on one worker", step.get("oneWorkerMillis", "ms"))
                .row(
                        "Speed of two workers, relative to one",
                        step.get("speedup", "×").atLeast(1.6))
                .row("A step without computation on two workers", step.get("overheadMillis", "ms"));
    }

    static Table arrays(Runs runs) {
        Lines all = runs.of("bench array" + Runs.WITH_PEERS);
        Table table = new Table("Case", "Akkord", "Dask", "Akkord's speed relative to one OpenBLAS call");
        for (String name : List.of("mean", "transpose", "chain", "svd", "matmul", "matmul-float")) {
            Lines ours = all.where("case", name);
            Object direct = name.startsWith("matmul") ? ours.get("ratioToDirect", "×") : "";
            table.row("`" + name + "`", ours.seconds(), ours.peer("dask").seconds(), direct);
        }
        return table;
    }

    static Table images(Runs runs) {
        Lines duel = runs.of("bench compare --only images --python " + Runs.PYTHON);
        return new Table("System", "Time")
                .row("Akkord on two workers", duel.get("ours", "s"))
                .row("Dask with OpenCV on two workers", duel.get("peer", "s"));
    }

    static Table inference(Runs runs) {
        Lines all = runs.of("bench inference --runs 3" + Runs.WITH_PEERS);
        return new Table("System", "Images per second", "Akkord's speed", "Target")
                .row("Akkord in one JVM, with a journal", all.get("imagesPerSecond", ""))
                .row(
                        "Plain Java loop",
                        all.get("plainLoopImagesPerSecond", ""),
                        all.get("ratioToPlainLoop", "×").atLeast(0.85))
                .row(
                        "Ray Data",
                        all.get("rayImagesPerSecond", ""),
                        all.get("ratioToRay", "×").atLeast(1.5));
    }
}
