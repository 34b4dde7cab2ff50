package io.akkord.actors.membership;

import akka.event.EventStream;
import akka.remote.FailureDetector;
import com.typesafe.config.Config;

/**
 * Takes every node for alive, for members whose silence others judge. Akka makes one for each of them, by the class's name in
 * {@code akka.cluster.failure-detector}.
 */
public final class TrustingFailureDetector implements FailureDetector {

    private volatile boolean monitoring;

    /** As Akka calls it. */
    public TrustingFailureDetector(Config settings, EventStream events) {}

    @Override
    public boolean isAvailable() {
        return true;
    }

    @Override
    public boolean isMonitoring() {
        return monitoring;
    }

    @Override
    public void heartbeat() {
        monitoring = true;
    }
}
