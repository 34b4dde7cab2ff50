package io.akkord.random;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** Operations of random programs. Some do to their arguments what users' code does. */
public final class Steps {

    private static final Map<String, AtomicInteger> RUNS = new ConcurrentHashMap<>();

    /** An ordinary class of a user's. */
    public static final class Box {
        private final String name;
        private List<String> content = new ArrayList<>();

        Box() {
            this("");
        }

        Box(String name) {
            this.name = name;
        }
    }

    private Steps() {}

    static int runs(String name) {
        return RUNS.getOrDefault(name, new AtomicInteger()).get();
    }

    private static int count(String name) {
        return RUNS.computeIfAbsent(name, each -> new AtomicInteger()).incrementAndGet();
    }

    /** The whole value as a text. */
    static String show(Object value) {
        return value instanceof Box box
                ? box.name + box.content
                : value instanceof List<?> list
                        ? list.stream().map(Steps::show).toList().toString()
                        : String.valueOf(value);
    }

    static Object join(Object a, Object b) {
        return "(" + show(a) + " " + show(b) + ")";
    }

    static Object twice(Object a) {
        List<Object> both = new ArrayList<>();
        both.add(a);
        both.add(a);
        return both;
    }

    static Object box(Object a) {
        Box box = new Box("box");
        box.content.add(show(a));
        return box;
    }

    static Object length(Object a) {
        return show(a).length();
    }

    static Object nothing(Object a) {
        return null;
    }

    /** Takes all that is in its argument. */
    static Object empty(Object a) {
        String before = show(a);
        if (a instanceof List<?> list) {
            list.clear();
        } else if (a instanceof Box box) {
            box.content.clear();
        }
        return before.length();
    }

    static Object fail(Object a) {
        throw new IllegalStateException(show(a));
    }

    /** Fails the first two times. */
    static Object stubborn(String name, Object a) {
        if (count(name) < 3) {
            throw new IllegalStateException(name);
        }
        return show(a) + "!";
    }

    /** May run once only. */
    static Object once(String name, Object a) {
        return show(a) + count(name);
    }
}
