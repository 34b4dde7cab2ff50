package io.akkord.storage;

import io.akkord.storage.store.Location;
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

/**
 * A pattern without braces: a folder, and one step for each name below it. A folder that matches stands for all in it.
 * Hidden names match only a step that is hidden itself.
 */
final class Glob {
    private static final int MOST_ALTERNATIVES = 10_000;
    private static final Pattern INNERMOST_BRACES = Pattern.compile("\\{([^{}]*)}");
    private static final String ANY_FOLDERS = "**";

    private final Location base;
    private final List<String> steps = new ArrayList<>();

    Glob(Location pattern) {
        Location folder = pattern;
        while (folder.path().contains("*") || folder.path().contains("?")) {
            String step = folder.name();
            steps.add(0, step);
            if (step.startsWith(ANY_FOLDERS) && !step.equals(ANY_FOLDERS)) {
                steps.add(0, ANY_FOLDERS);
            }
            folder = folder.parent();
        }
        if (pattern.name().equals(ANY_FOLDERS)) {
            steps.add("*");
        }
        base = folder;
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
        return name.startsWith(".") || (name.startsWith("_") && !name.contains("=")) || name.endsWith(".crc");
    }

    Location base() {
        return base;
    }

    boolean hasWildcards() {
        return !steps.isEmpty();
    }

    boolean matches(Location file) {
        return base.contains(file) && reached(file).contains(steps.size());
    }

    boolean mayMatchBelow(Location folder) {
        return !reached(folder).isEmpty();
    }

    /** The numbers of steps that the names of a location may have used up. */
    private Set<Integer> reached(Location location) {
        Set<Integer> reached = new HashSet<>();
        reach(0, reached);
        for (String name :
                location.equals(base) ? new String[0] : base.relative(location).split("/")) {
            Set<Integer> next = new HashSet<>();
            for (int step : reached) {
                boolean stays = step == steps.size() || steps.get(step).equals(ANY_FOLDERS);
                if (fits(stays ? "*" : steps.get(step), name)) {
                    reach(stays ? step : step + 1, next);
                }
            }
            reached = next;
        }
        return reached;
    }

    private void reach(int step, Set<Integer> reached) {
        reached.add(step);
        if (step < steps.size() && steps.get(step).equals(ANY_FOLDERS)) {
            reach(step + 1, reached);
        }
    }

    /** Goes back only to the last star, where a regular expression could take exponential time. */
    private static boolean fits(String step, String name) {
        if (isHidden(name) && !isHidden(step)) {
            return false;
        }
        int[] wanted = step.codePoints().toArray();
        int[] given = name.codePoints().toArray();
        int at = 0;
        int afterStar = -1;
        int covered = 0;
        for (int i = 0; i < given.length; ) {
            if (at < wanted.length && wanted[at] == '*') {
                afterStar = ++at;
                covered = i;
            } else if (at < wanted.length && (wanted[at] == '?' || wanted[at] == given[i])) {
                at++;
                i++;
            } else if (afterStar < 0) {
                return false;
            } else {
                at = afterStar;
                i = ++covered;
            }
        }
        return Arrays.stream(wanted, at, wanted.length).allMatch(c -> c == '*');
    }
}
