package io.akkord.persistence.store;

/** A running coordinator has deleted events of a history while it was read, or never had them. */
public final class HistoryChangedException extends JournalUnavailableException {

    private static final long serialVersionUID = 1L;

    public HistoryChangedException(String persistenceId, long event) {
        super("the coordinator does not have event " + event + " of " + persistenceId + ", which it may have deleted"
                + " just now; ask again. If that does not help, stop it and run \"akkord journal verify\"");
    }
}
