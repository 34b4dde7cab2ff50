package io.akkord.core.access;

import java.util.Map;
import java.util.Optional;

/**
 * Those whom the settings of a cluster list.
 *
 * @param unnamed the right of clients that prove no name; of all clients while nobody is listed
 */
public record Users(Map<String, User> byName, Right unnamed) {

    /** Whoever gets in may do everything. */
    public static final Users NOBODY = new Users(Map.of(), Right.OPERATOR);

    /** Names that are safe in settings, certificates, tokens and logs. */
    public static final String NAME = "[A-Za-z0-9][A-Za-z0-9_.@-]{0,63}";

    public Users {
        byName = Map.copyOf(byName);
    }

    public Optional<User> named(String name) {
        return Optional.ofNullable(byName.get(name));
    }

    public Quota quotaOf(String owner) {
        return named(owner).map(User::quota).orElse(Quota.NONE);
    }
}
