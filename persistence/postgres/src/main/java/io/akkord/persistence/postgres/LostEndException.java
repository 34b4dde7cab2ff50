package io.akkord.persistence.postgres;

import io.akkord.api.AkkordException;

/**
 * The database does not have the event that an append follows, although it was committed: who appends must read the journal
 * again. So it is behind a failover to a standby that had not received everything.
 */
public final class LostEndException extends AkkordException {
    private static final long serialVersionUID = 1L;

    LostEndException(String persistenceId, long missing) {
        super("event " + missing + " of " + persistenceId
                + " was committed, but is missing: the database has lost its latest events, possibly in a"
                + " failover to a lagging standby. The journal is read again, and work resumes from the"
                + " remaining events");
    }
}
