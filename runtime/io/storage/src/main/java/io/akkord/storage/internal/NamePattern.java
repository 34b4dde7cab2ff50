package io.akkord.storage.internal;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A pattern for one name, with {@code *}, {@code ?} and optionally character classes such as {@code [0-9]} and {@code [!a]}. */
final class NamePattern {
    private static final Pattern CLASS = Pattern.compile("(?s)\\[([!^]?+)(.[^]]*)]");
    private static final IntPredicate STAR = character -> true;

    static final NamePattern ANY = new NamePattern("*", false);

    private final String text;
    private final List<IntPredicate> wanted = new ArrayList<>();
    private final String prefix;

    NamePattern(String text, boolean hasClasses) {
        this.text = text;
        Matcher brackets = CLASS.matcher(text);
        int firstWildcard = text.length();
        for (int at = 0; at < text.length(); ) {
            int next = text.codePointAt(at);
            boolean isClass = hasClasses && brackets.region(at, text.length()).lookingAt();
            if (isClass || next == '*' || next == '?') {
                firstWildcard = Math.min(firstWildcard, at);
            }
            if (isClass) {
                int[] members = brackets.group(2).codePoints().toArray();
                boolean isNegated = !brackets.group(1).isEmpty();
                wanted.add(character -> isAmong(members, character) != isNegated);
                at = brackets.end();
            } else {
                wanted.add(next == '*' ? STAR : character -> next == '?' || character == next);
                at += Character.charCount(next);
            }
        }
        this.prefix = text.substring(0, firstWildcard);
    }

    static boolean hasBrackets(String name) {
        return CLASS.matcher(name).find();
    }

    String text() {
        return text;
    }

    /** Returns what every matching name begins with. */
    String prefix() {
        return prefix;
    }

    /** Goes back only to the last star, where a regular expression could take exponential time. */
    boolean matches(String name) {
        int at = 0;
        int afterStar = -1;
        int covered = 0;
        for (int i = 0; i < name.length(); ) {
            if (at < wanted.size() && STAR.equals(wanted.get(at))) {
                afterStar = ++at;
                covered = i;
            } else if (at < wanted.size() && wanted.get(at).test(name.codePointAt(i))) {
                at++;
                i = name.offsetByCodePoints(i, 1);
            } else if (afterStar < 0) {
                return false;
            } else {
                at = afterStar;
                covered = name.offsetByCodePoints(covered, 1);
                i = covered;
            }
        }
        return wanted.subList(at, wanted.size()).stream().allMatch(STAR::equals);
    }

    private static boolean isAmong(int[] members, int character) {
        for (int first = 0; first < members.length; ) {
            int last = first + 2 < members.length && members[first + 1] == '-' ? first + 2 : first;
            if (members[first] <= character && character <= members[last]) {
                return true;
            }
            first = last + 1;
        }
        return false;
    }
}
