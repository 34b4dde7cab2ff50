package io.akkord.cluster.check;

import io.akkord.api.ClusterUnavailableException;
import io.akkord.api.ClusterVersionException;
import io.akkord.cluster.settings.HostPort;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Holds what one connection to a coordinator has shown, up to the first check that failed. Filled by one thread, then
 * only read.
 */
public final class ProbeResult {

    /** How far it came; of several coordinators the one that gives the latest of these says most. */
    public enum Outcome {
        NOBODY_LISTENS,
        /** It may pass by itself: a name is not known yet, a coordinator is about to end. */
        NO_ANSWER,
        /** Waiting cannot help. */
        REFUSED,
        ADMITTED
    }

    private final HostPort coordinator;
    private final List<Finding> findings = new ArrayList<>();
    private Outcome outcome = Outcome.ADMITTED;
    private InetAddress ownAddress = InetAddress.getLoopbackAddress();
    private @Nullable Greeting greeting;
    private Duration clockAhead = Duration.ZERO;

    ProbeResult(HostPort coordinator) {
        this.coordinator = coordinator;
    }

    /** @return whether the visit goes on */
    boolean note(Finding finding, Outcome ifFailed) {
        findings.add(finding);
        if (finding.isFailure()) {
            outcome = ifFailed;
        }
        return !finding.isFailure();
    }

    void cameFrom(InetAddress address) {
        ownAddress = address;
    }

    /** The greeting was made between two readings of this machine's clock: only what lies outside is a difference for certain. */
    void greeted(Greeting heard, long askedMillis, long heardMillis) {
        greeting = heard;
        clockAhead = Duration.ofMillis(heard.millis() - Math.max(askedMillis, Math.min(heard.millis(), heardMillis)));
    }

    public HostPort coordinator() {
        return coordinator;
    }

    public List<Finding> findings() {
        return List.copyOf(findings);
    }

    public Outcome outcome() {
        return outcome;
    }

    public Optional<Finding> failure() {
        return Finding.firstFailure(findings);
    }

    /** This machine's address as it is seen from there; that of loopback for a coordinator on this machine. */
    public InetAddress ownAddress() {
        return ownAddress;
    }

    /** Nodes of earlier releases do not greet. */
    public boolean wasGreeted() {
        return greeting != null;
    }

    Optional<Greeting> greeting() {
        return Optional.ofNullable(greeting);
    }

    Duration clockAhead() {
        return clockAhead;
    }

    /** Why this process is not let in, as programs are told. */
    public ClusterUnavailableException refusal() {
        Finding failure = failure().orElseThrow();
        return failure.check() == Check.VERSION
                ? new ClusterVersionException(failure.text())
                : new ClusterUnavailableException(failure.text());
    }

    Finding untold(Check check) {
        return check.skipped(coordinator + " runs an earlier release, which does not report this information");
    }
}
