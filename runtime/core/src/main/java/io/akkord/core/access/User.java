package io.akkord.core.access;

import java.util.List;

/**
 * Somebody whom the settings of a cluster list by name.
 *
 * @param tokens SHA-256 of each token that proves the name, in hexadecimal digits
 */
public record User(Right right, List<String> tokens, Quota quota) {

    public User {
        tokens = List.copyOf(tokens);
    }
}
