package io.akkord.cluster.settings;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValue;
import io.akkord.api.internal.EditDistance;
import io.akkord.cluster.internal.message.SpellingSuggestion;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Finds keys under {@code akka} that are almost one of Akka's. They are not refused: many sections take any name, and a program may
 * have settings for parts of Akka that are not here.
 */
public final class MisspeltAkkaKeys {

    private static final int MOST_SLIPS = 2;

    /** Of short words most are near each other. */
    private static final int LETTERS_A_SLIP = 3;

    private MisspeltAkkaKeys() {}

    /** For each such key where it stands and what may have been meant. */
    public static List<String> in(Config config) {
        ConfigObject known = ConfigFactory.defaultReference().root();
        List<String> found = new ArrayList<>();
        for (Map.Entry<String, ConfigValue> entry : config.withOnlyPath("akka").entrySet()) {
            if (!Origins.isReference(entry.getValue())) {
                meant(ConfigUtil.splitPath(entry.getKey()), known)
                        .ifPresent(meant -> found.add(entry.getKey() + " (" + Origins.of(entry.getValue())
                                + ") is not a setting of Akka, and has no effect. Maybe you mean " + meant));
            }
        }
        Collections.sort(found);
        return found;
    }

    private static Optional<String> meant(List<String> words, ConfigObject known) {
        List<String> meant = new ArrayList<>();
        ConfigValue place = known;
        for (String word : words) {
            Optional<String> near = place instanceof ConfigObject section ? near(word, section) : Optional.empty();
            if (near.isEmpty()) {
                return Optional.empty();
            }
            meant.add(near.get());
            place = Objects.requireNonNull(((ConfigObject) place).get(near.get()));
        }
        return meant.equals(words) ? Optional.empty() : Optional.of(ConfigUtil.joinPath(meant));
    }

    private static Optional<String> near(String word, ConfigObject section) {
        if (section.containsKey(word)) {
            return Optional.of(word);
        }
        int slips = Math.min(MOST_SLIPS, word.length() / LETTERS_A_SLIP);
        return SpellingSuggestion.to(word, section.keySet()).filter(near -> EditDistance.between(word, near) <= slips);
    }
}
