package io.akkord.storage.internal.store;

import java.io.IOException;

/** A failure that may pass: a server is away, silent or overloaded, or a connection broke. */
public final class Unavailable extends IOException {
    /** Neither text may hold a secret. */
    public Unavailable(String server, String what) {
        super("the server " + server + " is not available (" + what + ")");
    }
}
