package io.akkord.core.membership;

import java.util.List;

/**
 * What gossip tells a coordinator. It is taken before the rows are read, so that it has no member whose row is still to come.
 *
 * @param isMember whether this coordinator has joined
 * @param members the ids of the other coordinators
 * @param unreachable those whose heartbeats this coordinator itself misses
 */
public record GossipView(boolean isMember, List<String> members, List<String> unreachable) {

    public static GossipView alone(boolean isMember) {
        return new GossipView(isMember, List.of(), List.of());
    }

    boolean reaches(String id) {
        return members.contains(id) && !unreachable.contains(id);
    }
}
