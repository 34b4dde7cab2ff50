package io.akkord.cluster.node;

import io.akkord.api.Session;

/** A session that stands for another one. */
public interface ForwardingSession extends Session {
    /** The one for which it stands now. */
    Session inner();
}
