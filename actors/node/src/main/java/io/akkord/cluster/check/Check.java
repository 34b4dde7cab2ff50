package io.akkord.cluster.check;

import io.akkord.api.AkkordException;
import java.util.Locale;

/** What is looked at. Those of a connection stand in the order in which they are tried. */
public enum Check {
    SETTINGS,
    /** Whether this node can listen where it shall. */
    LISTEN,
    /** Whether this node's certificate is for its address, and how long it lasts. */
    CERTIFICATE,
    /** Whether discovery names coordinators. */
    DISCOVERY,
    /** Whether a coordinator's host name is known. */
    NAME,
    /** Whether there is a way between the two machines. */
    ADDRESS,
    PORT,
    SECRET,
    TLS,
    AUTHORITY,
    /** Whether a coordinator's certificate is for the address that was asked for. */
    CERTIFICATE_NAMES,
    CLUSTER_NAME,
    /** Whether a coordinator was asked for by the address that it calls its own. */
    JOIN_ADDRESS,
    VERSION,
    /** Whether a coordinator reaches this node. */
    WAY_BACK,
    TRANSFER_PORT,
    CLOCK,
    /** Whether a coordinator has the same checkpoint store. */
    SHARED_CHECKPOINTS,
    CHECKPOINTS,
    JOURNAL,
    DATABASE,
    DISK,
    MEMORY,
    FILE_DESCRIPTORS;

    /** As people and scripts read it: {@code cluster-name}. */
    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public Finding ok(String text) {
        return new Finding(this, Finding.Verdict.OK, text);
    }

    public Finding skipped(String why) {
        return new Finding(this, Finding.Verdict.SKIPPED, why);
    }

    public Finding warning(String text) {
        return new Finding(this, Finding.Verdict.WARNING, text);
    }

    public Finding failed(String text) {
        return new Finding(this, Finding.Verdict.FAILED, text);
    }

    /** What comes of a trial that says by an exception what is wrong. */
    public Finding of(Runnable trial, String ifWell) {
        try {
            trial.run();
            return ok(ifWell);
        } catch (AkkordException e) {
            return failed(String.valueOf(e.getMessage()));
        }
    }
}
