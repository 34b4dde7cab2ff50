package io.akkord.samples.bench.compare;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/**
 * One figure of a peer against ours.
 *
 * @param name for {@code --only}
 * @param script of the peer, in the peers' folder
 * @param peerArguments given to it
 * @param peerFigure field of the peer's answer
 * @param ourBenchmark subcommand of {@code bench}
 * @param ourArguments given to it
 * @param ourFigure field of our answer
 * @param moreIsBetter whether the figure is a rate; otherwise it is a time
 */
record Duel(
        String name,
        String script,
        List<String> peerArguments,
        String peerFigure,
        String ourBenchmark,
        List<String> ourArguments,
        String ourFigure,
        boolean moreIsBetter) {

    /** How many times better ours is. */
    double ratio(double peer, double ours) {
        return moreIsBetter ? ours / peer : peer / ours;
    }

    /**
     * All of them, in the order of their run.
     *
     * @param data of the peers, with a folder of images
     */
    static List<Duel> all(int tasks, int depth, int steps, Path data) {
        List<String> processes = List.of("--workers=2", "--durability=none");
        return List.of(
                new Duel(
                        "merge",
                        "dask_overheads.py",
                        List.of("--work=merge", "--size=" + tasks),
                        "tasks_per_s",
                        "merge",
                        plus(processes, "--tasks=" + tasks),
                        "tasksPerSecond",
                        true),
                // The peer's tree has so many levels below its root.
                new Duel(
                        "tree",
                        "dask_overheads.py",
                        List.of("--work=tree", "--size=" + depth),
                        "tasks_per_s",
                        "tree",
                        plus(processes, "--depth=" + (depth + 1)),
                        "tasksPerSecond",
                        true),
                new Duel(
                        "stencil",
                        "dask_overheads.py",
                        List.of("--work=stencil", "--size=" + steps),
                        "tasks_per_s",
                        "taskbench",
                        plus(processes, "--width=16", "--steps=" + steps, "--kernel=empty"),
                        "tasksPerSecond",
                        true),
                new Duel(
                        "latency",
                        "dask_overheads.py",
                        List.of("--work=latency"),
                        "median_us",
                        "latency",
                        processes,
                        "p50Micros",
                        false),
                new Duel(
                        "metg",
                        "dask_overheads.py",
                        List.of("--work=metg", "--size=" + steps),
                        "metg50_us",
                        "taskbench",
                        plus(processes, "--width=16", "--steps=" + steps, "--metg"),
                        "metgMicros",
                        false),
                // The peer runs first and generates the images. Our graph is recorded, as it writes files.
                new Duel(
                        "images",
                        "dask_images.py",
                        List.of("--images=" + data.resolve("images")),
                        "seconds",
                        "images",
                        List.of("--workers=2", "--runs=3", "--in=" + data.resolve("images")),
                        "seconds",
                        false));
    }

    private static List<String> plus(List<String> some, String... more) {
        return Stream.concat(some.stream(), Arrays.stream(more)).toList();
    }
}
