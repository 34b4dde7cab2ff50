package io.akkord.execution.value.layout;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Chooses the members that a {@link Classless} object keeps. */
public interface MemberFilter {
    MemberFilter ALL = (layout, name, value) -> true;

    boolean keeps(Layout layout, String name, @Nullable Object value);

    /** For a stored value that is compared with one of these layouts: leaves out the members that its classes have lost. */
    static MemberFilter withoutLost(Map<Integer, Layout> later) {
        return (layout, name, value) -> has(later, layout, name);
    }

    /** For a value that is compared with a stored one of these layouts: leaves out new members that say nothing. */
    static MemberFilter withoutGained(Map<Integer, Layout> earlier) {
        return (layout, name, value) -> has(earlier, layout, name) || !Member.isAbsent(value);
    }

    /** As {@link #withoutGained}, but also leaves out the members that the earlier code was given and did not know. */
    static MemberFilter withoutDropped(Map<Integer, Layout> earlier, Map<Integer, Layout> given) {
        return (layout, name, value) -> has(earlier, layout, name)
                || !(Member.isAbsent(value) || (given.containsKey(layout.key()) && has(given, layout, name)));
    }

    private static boolean has(Map<Integer, Layout> others, Layout layout, String name) {
        return others.getOrDefault(layout.key(), layout).names().contains(name);
    }
}
