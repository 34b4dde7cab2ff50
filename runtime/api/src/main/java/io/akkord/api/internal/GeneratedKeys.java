package io.akkord.api.internal;

import io.akkord.api.Session;

/**
 * Makes the idempotency keys of signals whose senders give none. A program repeats such a signal only until it is acknowledged, so a graph
 * may forget its key. A task can be replayed at any time, and its keys therefore count as given ones.
 */
public final class GeneratedKeys {
    private static final String MARK = "~generated ";

    private GeneratedKeys() {}

    public static String next(Session session) {
        return (CurrentSession.isBound() ? "" : MARK) + session.randomUUID();
    }

    public static boolean isForgettable(String key) {
        return key.startsWith(MARK) || key.startsWith(Updates.keyOf(MARK));
    }
}
