package io.akkord.execution.handshake;

import java.io.IOException;

/** The two ends of a connection do not belong to one cluster. */
public final class NotAdmittedException extends IOException {
    private static final long serialVersionUID = 1L;

    private NotAdmittedException(String message) {
        super(message);
    }

    /** For the end that connects. */
    static NotAdmittedException byListener(ClusterSecret own) {
        return new NotAdmittedException("its secret differs from the secret in " + own
                + ". It belongs to another account, or is another cluster;"
                + " to connect, use a copy of its owner's secret file: --secret-file FILE, or"
                + " AKKORD_SECRET_FILE=FILE");
    }

    /** For the end that listens. */
    static NotAdmittedException ofStranger(ClusterSecret own) {
        return new NotAdmittedException("it does not know the secret of this cluster" + remedy(own));
    }

    /** For the end that listens, if the other has hung up in the middle. That has two causes, which look the same from here. */
    static NotAdmittedException ofHangUp(ClusterSecret own) {
        return new NotAdmittedException("it closed the connection, either because this node answered too late or"
                + " because it does not know the secret of this cluster" + remedy(own));
    }

    private static String remedy(ClusterSecret own) {
        return ". Another account can connect with a copy of " + own
                + ": --secret-file FILE, or AKKORD_SECRET_FILE=FILE";
    }
}
