package io.akkord.storage.internal;

import io.akkord.storage.internal.store.Entry;
import io.akkord.storage.internal.store.Location;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * A pattern without braces: a folder, and one step for each name below it. A folder that matches stands for all in it.
 * Hidden names match only a step that is hidden itself.
 */
final class Glob {
    private static final int MOST_ALTERNATIVES = 10_000;
    private static final Pattern INNERMOST_BRACES = Pattern.compile("\\{([^{}]*)}");
    private static final String ANY_FOLDERS = "**";

    private final Location base;
    private final List<NamePattern> steps = new ArrayList<>();

    /** @param withClasses in so many of the names with brackets, counted from the last, these are character classes */
    private Glob(Location pattern, int withClasses) {
        Location folder = pattern;
        for (int left = withClasses;
                left > 0 || folder.path().contains("*") || folder.path().contains("?");
                folder = folder.parent()) {
            String step = folder.name();
            steps.add(0, new NamePattern(step, NamePattern.hasBrackets(step) && left-- > 0));
            if (step.startsWith(ANY_FOLDERS) && !step.equals(ANY_FOLDERS)) {
                steps.add(0, new NamePattern(ANY_FOLDERS, false));
            }
        }
        if (pattern.name().equals(ANY_FOLDERS)) {
            steps.add(NamePattern.ANY);
        }
        base = folder;
    }

    /** Returns what a pattern may mean, beginning with the reading in which all brackets are parts of names. */
    static List<Glob> readings(Location pattern) {
        long bracketed = Arrays.stream(pattern.path().split("/"))
                .filter(NamePattern::hasBrackets)
                .count();
        return IntStream.rangeClosed(0, (int) bracketed)
                .mapToObj(count -> new Glob(pattern, count))
                .toList();
    }

    /** The patterns that braces stand for. */
    static Set<Location> alternatives(Location pattern) {
        Set<Location> done = new LinkedHashSet<>();
        Deque<String> open = new ArrayDeque<>(List.of(pattern.path()));
        for (int made = 0; !open.isEmpty(); ) {
            String path = open.pop();
            Matcher braces = INNERMOST_BRACES.matcher(path);
            if (braces.find()) {
                for (String choice : braces.group(1).split(",", -1)) {
                    open.push(path.substring(0, braces.start()) + choice + path.substring(braces.end()));
                }
            } else if (++made > MOST_ALTERNATIVES) {
                throw new IllegalArgumentException(
                        pattern + " has more than " + MOST_ALTERNATIVES + " alternatives; use * for some braces");
            } else {
                done.add(pattern.withPath(path));
            }
        }
        return done;
    }

    static boolean isHidden(String name) {
        return name.startsWith(".")
                || (name.startsWith("_") && !name.contains("="))
                || name.endsWith(".crc")
                || name.endsWith("_$folder$");
    }

    Location base() {
        return base;
    }

    boolean hasWildcards() {
        return !steps.isEmpty();
    }

    /** Returns what the names directly in the base must begin with. */
    String prefix() {
        return steps.isEmpty() ? "" : steps.getFirst().prefix();
    }

    boolean matches(Location file) {
        return base.contains(file) && reached(file, false).contains(steps.size());
    }

    /** Whether a file below the base matches, or a folder may hold matches. */
    boolean leadsTo(Entry entry, boolean evenIfHidden) {
        Set<Integer> reached = reached(entry.location(), evenIfHidden);
        return entry.isFolder() ? !reached.isEmpty() : reached.contains(steps.size());
    }

    /** Whether matches may lie in every visible folder below this one, at any depth. */
    boolean needsAllBelow(Location folder) {
        return reached(folder, false).stream().anyMatch(this::repeats);
    }

    /** The numbers of steps that the names of a location may have used up. */
    private Set<Integer> reached(Location location, boolean evenIfHidden) {
        Set<Integer> reached = new HashSet<>();
        reach(0, reached);
        for (String name :
                location.equals(base) ? new String[0] : base.relative(location).split("/", -1)) {
            Set<Integer> next = new HashSet<>();
            for (int step : reached) {
                NamePattern wanted = repeats(step) ? NamePattern.ANY : steps.get(step);
                if ((evenIfHidden || !isHidden(name) || isHidden(wanted.text())) && wanted.matches(name)) {
                    reach(repeats(step) ? step : step + 1, next);
                }
            }
            reached = next;
        }
        return reached;
    }

    private boolean repeats(int step) {
        return step == steps.size() || steps.get(step).text().equals(ANY_FOLDERS);
    }

    private void reach(int step, Set<Integer> reached) {
        reached.add(step);
        if (step < steps.size() && repeats(step)) {
            reach(step + 1, reached);
        }
    }
}
