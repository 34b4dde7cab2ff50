package io.akkord.samples.architecture;

import com.tngtech.archunit.core.domain.Dependency;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/** The packages of every module, by their sources, and which uses which, by the compiled classes. */
final class Packages {

    private final Set<String> names = new TreeSet<>();

    /** For each package the others that it uses, with one use as an example. */
    private final Map<String, Map<String, String>> uses = new TreeMap<>();

    /** @param isFixed packages whose use does not count */
    Packages(Predicate<String> isFixed) {
        for (String source : Project.SOURCE_FILES.keySet()) {
            String folder = source.substring(0, source.lastIndexOf('/'));
            names.add(folder.replace('/', '.'));
        }
        Project.CLASSES.stream()
                .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
                .filter(use -> !isFixed.test(usedPackage(use)))
                .forEach(this::addUse);
    }

    static String usedPackage(Dependency use) {
        return use.getTargetClass().getBaseComponentType().getPackageName();
    }

    /** An API package and its package {@code internal} are two halves of one, so the latter may use the former. */
    private void addUse(Dependency use) {
        String user = use.getOriginClass().getPackageName();
        String used = usedPackage(use);
        if (names.contains(used) && !used.equals(user) && !user.equals(used + ".internal")) {
            uses.computeIfAbsent(user, any -> new TreeMap<>())
                    .putIfAbsent(
                            used,
                            use.getOriginClass().getName() + " uses "
                                    + use.getTargetClass().getName());
        }
    }

    /** Packages that need themselves by way of others, each with the uses on a shortest way back to it. */
    Map<String, List<String>> inCircles() {
        Map<String, List<String>> circles = new TreeMap<>();
        for (String each : names) {
            List<String> circle = wayBack(each);
            if (!circle.isEmpty()) {
                circles.put(each, circle);
            }
        }
        return circles;
    }

    private List<String> wayBack(String begin) {
        Map<String, List<String>> ways = new TreeMap<>(Map.of(begin, List.of()));
        Deque<String> next = new ArrayDeque<>(List.of(begin));
        while (!next.isEmpty()) {
            String at = next.remove();
            for (Map.Entry<String, String> use : uses.getOrDefault(at, Map.of()).entrySet()) {
                List<String> way = new ArrayList<>(ways.get(at));
                way.add(use.getValue());
                if (use.getKey().equals(begin)) {
                    return way;
                }
                if (ways.putIfAbsent(use.getKey(), way) == null) {
                    next.add(use.getKey());
                }
            }
        }
        return List.of();
    }
}
