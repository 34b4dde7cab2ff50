package io.akkord.cluster.cli.action;

import io.akkord.actors.client.ClusterAdmin;
import io.akkord.api.Session;
import java.net.InetAddress;
import java.net.UnknownHostException;

/**
 * Somebody who acts on graphs. The cluster checks the rights of the session, and writes the audit trail.
 *
 * @param name what the journal keeps of who has acted
 */
public record Operator(Session session, ClusterAdmin admin, String name) {
    /** The user whom the session proves, or else the account of this process. */
    public static Operator of(Session session, ClusterAdmin admin) {
        return new Operator(session, admin, admin.requests().user().orElseGet(Operator::account));
    }

    private static String account() {
        String name = System.getProperty("user.name", "somebody");
        try {
            return name + "@" + InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException e) {
            return name;
        }
    }
}
