package io.akkord.recovery;

import io.akkord.cluster.process.NodeProcess;
import io.akkord.cluster.process.ProcessCluster;

/** The ways in which the cluster is hit, in this order. */
enum Fault {
    /** A worker is stopped until it has been given up, and then continues as if no time had passed. */
    FREEZE_WORKER {
        @Override
        void strike(ProcessCluster cluster, Runnable awaitLoss) {
            NodeProcess worker = cluster.workers().get(1);
            worker.suspend();
            try {
                awaitLoss.run();
            } finally {
                worker.resume();
            }
        }
    },
    /** Every node dies at once, and so do the programs. */
    KILL_ALL {
        @Override
        void strike(ProcessCluster cluster, Runnable awaitLoss) {
            cluster.killAll();
            cluster.startAgain();
        }
    };

    /** @param awaitLoss returns when the coordinator has given up a worker */
    abstract void strike(ProcessCluster cluster, Runnable awaitLoss);
}
