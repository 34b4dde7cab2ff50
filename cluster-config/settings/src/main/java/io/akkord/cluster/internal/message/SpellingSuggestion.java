package io.akkord.cluster.internal.message;

import io.akkord.core.explain.NearNames;
import java.util.Collection;
import java.util.Optional;

/** Suggests the name that somebody may have meant by a misspelt one. */
public final class SpellingSuggestion {

    private SpellingSuggestion() {}

    /** The candidate with the fewest differences, the first in order among equals. */
    public static Optional<String> to(String word, Collection<String> candidates) {
        return NearNames.to(word, candidates.stream(), 1).stream().findFirst();
    }
}
