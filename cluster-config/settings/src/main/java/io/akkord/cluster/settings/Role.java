package io.akkord.cluster.settings;

import io.akkord.api.SettingsException;
import io.akkord.cluster.internal.message.SpellingSuggestion;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** Lists the roles of a node. One node can have several roles. */
public enum Role {
    /** Supervises graphs and keeps their journal. */
    COORDINATOR,
    /** Runs tasks. */
    WORKER,
    /** Submits graphs. */
    CLIENT;

    /** Returns the lowercase name that is used in settings, on the command line and in cluster membership. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /**
     * Returns the role with the given name, ignoring case.
     *
     * @throws SettingsException if no role has that name; the message lists the valid names
     */
    public static Role of(String word) {
        List<String> words = Arrays.stream(values()).map(Role::word).toList();
        int index = words.indexOf(word.toLowerCase(Locale.ROOT));
        if (index < 0) {
            throw new SettingsException("there is no role \"" + word + "\". Maybe you mean "
                    + SpellingSuggestion.to(word, words).orElseThrow() + "; the roles are " + String.join(", ", words));
        }
        return values()[index];
    }
}
