package io.akkord.cluster.node;

import io.akkord.api.Session;
import io.akkord.api.Sharing;
import io.akkord.api.internal.ClusterFeature;
import io.akkord.api.internal.RuntimeSession;

/** A session that stands for another one. */
public interface ForwardingSession extends Session, RuntimeSession {
    /** The one for which it stands now. */
    Session inner();

    @Override
    default Session unrecorded() {
        return RuntimeSession.of(inner()).unrecorded();
    }

    @Override
    default boolean supports(ClusterFeature feature) {
        return RuntimeSession.of(inner()).supports(feature);
    }

    @Override
    default Sharing sharing() {
        return RuntimeSession.of(inner()).sharing();
    }
}
