package io.akkord.table.internal.query;

import io.akkord.table.internal.source.sql.SqlTokens;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** A way in which a text of SQL gives other values each time that the engine runs it. */
public enum Chance {
    RANDOM("calls random() in a place where its values cannot be repeated", "random"),
    /** A seed would give the rows of a changed source the keys that other rows have had. */
    UUID("generates UUIDs", "uuid", "uuidv4", "uuidv7", "gen_random_uuid"),
    SAMPLE("takes a sample without a seed in a macro or a recursion");

    private static final String SAMPLING = "(?i)\\b(using\\s+|table)sample\\b";
    private static final Pattern ANY_SAMPLE = Pattern.compile(SAMPLING);
    private static final Pattern WITHOUT_SEED = Pattern.compile(
            SAMPLING + "(?![\\s\\d.]*(%|percent|rows)?\\s*\\(\\s*\\w+\\s*,|[\\s\\w.%]*(\\([^()]*\\))?\\s*repeatable)");

    private final String cause;

    @SuppressWarnings("ImmutableEnumChecker") // It is made by List.of.
    private final List<String> functions;

    Chance(String cause, String... functions) {
        this.cause = cause;
        this.functions = List.of(functions);
    }

    /** Returns those that a text may have. */
    public static Set<Chance> in(String sql) {
        SqlTokens tokens = new SqlTokens(sql);
        Set<Chance> found = EnumSet.noneOf(Chance.class);
        Arrays.stream(values())
                .filter(chance -> chance.functions.stream().anyMatch(tokens::mayCall))
                .forEach(found::add);
        if (WITHOUT_SEED.matcher(SqlTokens.masked(sql)).find()) {
            found.add(SAMPLE);
        }
        return found;
    }

    /** Whether a text may take a sample, with or without a seed. */
    static boolean samples(String sql) {
        return ANY_SAMPLE.matcher(SqlTokens.masked(sql)).find();
    }

    /** Whether a plan with some of them may have this one. It draws a sample without a seed by {@code random()}. */
    boolean showsIn(Set<Chance> ofPlan) {
        return ofPlan.contains(this) || (this == SAMPLE && ofPlan.contains(RANDOM));
    }

    /** Says what a table does that has it. */
    String cause() {
        return cause;
    }
}
