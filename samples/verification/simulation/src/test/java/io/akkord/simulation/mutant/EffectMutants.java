package io.akkord.simulation.mutant;

import io.akkord.core.graph.OperationSpec;
import io.akkord.core.lease.LeaseTimes;
import io.akkord.core.liveness.SleeplessTime;
import io.akkord.core.worker.state.TaskRow;
import io.akkord.core.worker.state.WorkerPort;
import io.akkord.simulation.Mutant;
import io.akkord.simulation.cluster.Seams;
import java.util.List;
import java.util.function.UnaryOperator;

/** Bugs in what a worker's dataflow does to its surroundings. */
final class EffectMutants {

    private EffectMutants() {}

    static List<Mutant> all() {
        return List.of(
                does("kept-results", "results that are let go stay in the store", port -> new ForwardingPort(port) {
                    @Override
                    public void release(String graph, int[] tasks) {}
                }),
                does("kept-graph", "a closed graph stays in the store", port -> new ForwardingPort(port) {
                    @Override
                    public void closeGraph(String graph) {}
                }),
                does(
                        "blind-to-code",
                        "a worker takes its own code for that of the graph",
                        port -> new ForwardingPort(port) {
                            @Override
                            public long[] defineOperations(String graph, int first, List<OperationSpec> operations) {
                                super.defineOperations(graph, first, operations);
                                return operations.stream()
                                        .mapToLong(OperationSpec::fingerprint)
                                        .toArray();
                            }
                        }),
                does("trusted-lease", "effects begin under a lease that may be over", port -> new ForwardingPort(port) {
                    @Override
                    public boolean isCounted(String graph) {
                        return true;
                    }
                }),
                does("no-second-try", "the pause before another try never ends", port -> new ForwardingPort(port) {
                    @Override
                    public void retryLater(TaskRow row, long millis) {}
                }),
                new Mutant("sleeping-lease", "a lease stands still with its worker's machine", () -> new Seams() {
                    @Override
                    public long leaseTime(SleeplessTime time, long monotonicNanos, long wallMillis) {
                        return monotonicNanos;
                    }

                    @Override
                    public boolean trusts(LeaseTimes leases, String graph) {
                        return leases.isAnyHeld() || super.trusts(leases, graph);
                    }
                }),
                new Mutant("started-twice", "a ready task is started twice", () -> new Seams() {
                    @Override
                    public List<TaskRow> given(TaskRow row) {
                        return List.of(row, row);
                    }
                }));
    }

    private static Mutant does(String name, String what, UnaryOperator<WorkerPort> change) {
        return new Mutant(name, what, () -> new Seams() {
            @Override
            public WorkerPort port(WorkerPort effects) {
                return change.apply(effects);
            }
        });
    }
}
