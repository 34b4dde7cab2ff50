package io.akkord.samples.chaos.nemesis;

import io.akkord.cluster.process.NodeProcess;
import io.akkord.samples.chaos.nemesis.HitNodes.Blow;
import io.akkord.samples.chaos.nemesis.HitNodes.Choice;
import io.akkord.samples.chaos.nemesis.Nemesis.Fault;
import java.time.Duration;

/** Faults of the nodes' processes. */
final class ProcessFaults {

    private ProcessFaults() {}

    /** {@code SIGKILL}: the process is gone, and another is started in its place after a while. */
    static Nemesis kill(String kind, int longestSeconds, Choice whom) {
        return new HitNodes(kind, Need.NOTHING, 0, longestSeconds, whom, (stage, nodes) -> {
            stage.nodes().kill(nodes);
            return new Fault("killed " + nodes, () -> {});
        });
    }

    /** {@code SIGSTOP}, and {@code SIGCONT} after a while: the node wakes up and believes that no time has passed. */
    static Nemesis freeze(String kind, int shortestSeconds, int longestSeconds, Choice whom) {
        Blow freeze = Blow.each(
                "froze",
                (stage, node) -> stage.nodes().process(node).suspend(),
                (stage, node) -> stage.nodes().process(node).resume());
        return new HitNodes(kind, Need.NOTHING, shortestSeconds, longestSeconds, whom, freeze);
    }

    /** As when a machine sleeps: the node stands still and its monotonic clock with it, and the time of day goes on. */
    static Nemesis suspend(String kind, int shortestSeconds, int longestSeconds, Choice whom) {
        return new HitNodes(kind, Need.CLOCKS, shortestSeconds, longestSeconds, whom, (stage, nodes) -> {
            long since = System.nanoTime();
            nodes.forEach(node -> stage.nodes().process(node).suspend());
            return new Fault(
                    "suspended " + nodes,
                    () -> nodes.forEach(node -> {
                        NodeProcess process = stage.nodes().process(node);
                        stage.clocks().getFirst().sleep(process.pid(), Duration.ofNanos(System.nanoTime() - since));
                        process.resume();
                    }));
        });
    }
}
