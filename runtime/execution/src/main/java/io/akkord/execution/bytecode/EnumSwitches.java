package io.akkord.execution.bytecode;

import io.akkord.execution.bytecode.ClassFile.Member;
import io.akkord.execution.bytecode.Step.Access;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Lets a switch over an enum name its constants. Compilers switch over the ordinal, or over a number from a table that
 * they generate elsewhere. These numbers say nothing by themselves: they may differ for the same cases, and be the same
 * for different ones.
 */
final class EnumSwitches {

    /** How javac, Eclipse's compiler and Kotlin's compiler name their tables. */
    private static final List<String> TABLES = List.of("$SwitchMap$", "$SWITCH_TABLE$", "$EnumSwitchMapping$");

    private static final Step READ_INT = new Step.Compute("46", 2, 1, true);
    private static final Step WRITE_INT = new Step.Compute("79", 3, 0, true);
    private static final String OLD_FAILURE = "java/lang/IncompatibleClassChangeError";
    private static final String NEW_FAILURE = "java/lang/MatchException";

    private final ClassFile file;
    private final Function<String, byte[]> classFiles;
    private final Map<Member, Map<String, String>> tables = new HashMap<>();

    EnumSwitches(ClassFile file, Function<String, byte[]> classFiles) {
        this.file = file;
        this.classFiles = classFiles;
    }

    void normalize(Steps steps) {
        for (int at = 0; at < steps.size(); at++) {
            if (isTable(steps.get(at)) && steps.get(at) instanceof Access table && table.pushes() == 1) {
                // This stays if the switch is not recognized, so that a change of the table is still seen.
                steps.replace(at, new Step.Compute("table " + table(table.member()), 0, 1, true));
            } else if (steps.get(at) instanceof Step.Switch choice) {
                normalize(steps, at, choice);
                normalizeFailure(steps, choice.otherwise());
            }
        }
    }

    private void normalize(Steps steps, int at, Step.Switch choice) {
        if (isOrdinal(steps.before(at))) {
            String type = ((Access) steps.before(at)).member().owner();
            named(choice, ordinals(type)).ifPresent(named -> steps.replace(at, named));
        } else if (steps.before(at).equals(READ_INT) && isOrdinal(steps.before(at - 1))) {
            int table = steps.unchangedSince(steps.height(at), at - 1) - 1;
            if (isTable(steps.get(table)) && steps.isClosed(table, at)) {
                named(choice, table(((Access) steps.get(table)).member())).ifPresent(named -> {
                    steps.replace(table, Step.Shuffle.NOTHING);
                    steps.replace(at - 1, Step.Shuffle.NOTHING);
                    steps.replace(at, named);
                });
            }
        }
    }

    /** What an exhaustive switch throws for an unknown value depends on the target version of the compiler. */
    private static void normalizeFailure(Steps steps, int at) {
        if (steps.get(at).equals(Steps.creation(NEW_FAILURE))
                && steps.before(at + 3).equals(Step.Constant.NULL)
                && steps.before(at + 4).equals(Step.Constant.NULL)
                && steps.get(at + 4).uses(NEW_FAILURE, "<init>")) {
            steps.replace(at, Steps.creation(OLD_FAILURE));
            steps.replace(at + 2, Step.Shuffle.NOTHING);
            steps.replace(at + 3, Step.Shuffle.NOTHING);
            steps.replace(at + 4, new Access("special", new Member(OLD_FAILURE, "<init>", "()V"), 1, 0));
        }
    }

    private static Optional<Step> named(Step.Switch choice, Map<String, String> names) {
        SortedMap<String, Integer> cases = new TreeMap<>();
        choice.cases().forEach((number, target) -> cases.put(names.getOrDefault(number, number), target));
        return names.keySet().containsAll(choice.cases().keySet())
                ? Optional.of(new Step.Switch(cases, choice.otherwise()))
                : Optional.empty();
    }

    private static boolean isOrdinal(Step step) {
        return step instanceof Access call
                && call.member().name().equals("ordinal")
                && call.member().descriptor().equals("()I");
    }

    private static boolean isTable(Step step) {
        return step instanceof Access access && isTable(access.member().name());
    }

    static boolean isTable(String member) {
        return TABLES.stream().anyMatch(member::startsWith);
    }

    /** The names of an enum's constants by their ordinals. */
    private Map<String, String> ordinals(String type) {
        List<String> names = neighbor(type).map(ClassFile::enumConstants).orElse(List.of());
        Map<String, String> byOrdinal = new HashMap<>();
        IntStream.range(0, names.size()).forEach(ordinal -> byOrdinal.put(String.valueOf(ordinal), names.get(ordinal)));
        return byOrdinal;
    }

    /** The names of the constants by their numbers in a table. */
    private Map<String, String> table(Member table) {
        return tables.computeIfAbsent(table, isNew -> {
            Map<String, String> names = new TreeMap<>();
            neighbor(table.owner())
                    .ifPresent(owner -> owner.methods().stream()
                            .filter(method ->
                                    Stream.of("<clinit>", table.name()).anyMatch(method.name()::equals))
                            .forEach(method -> readTable(StepReader.read(method), table.name(), names)));
            return names;
        });
    }

    /** Finds each {@code table[CONSTANT.ordinal()] = number}. A table is filled in its field, or before it is put there. */
    private static void readTable(Steps steps, String table, Map<String, String> names) {
        Map<String, String> unassigned = new HashMap<>();
        for (int at = 0; at < steps.size(); at++) {
            if (steps.get(at).equals(WRITE_INT)
                    && steps.get(at - 1) instanceof Step.Constant number
                    && isOrdinal(steps.get(at - 2))
                    && steps.get(at - 3) instanceof Access constant) {
                if (!(steps.get(at - 4) instanceof Access field)) {
                    unassigned.put(number.value().toString(), constant.member().name());
                } else if (field.member().name().equals(table)) {
                    names.put(number.value().toString(), constant.member().name());
                }
            } else if (steps.get(at) instanceof Access field && field.how().equals("put")) {
                names.putAll(field.member().name().equals(table) ? unassigned : Map.of());
                unassigned.clear();
            }
        }
    }

    /** Only a class within the same top-level class is read, because any other may be updated separately. */
    private Optional<ClassFile> neighbor(String name) {
        if (!topLevel(name).equals(topLevel(file.ownName()))) {
            return Optional.empty();
        }
        try {
            return Optional.of(name.equals(file.ownName()) ? file : new ClassFile(classFiles.apply(name)));
        } catch (IOException unreadable) {
            return Optional.empty();
        }
    }

    private static String topLevel(String name) {
        return name.split("\\$", -1)[0];
    }
}
