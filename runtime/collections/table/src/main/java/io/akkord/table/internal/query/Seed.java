package io.akkord.table.internal.query;

import io.akkord.api.StableHash;
import io.akkord.api.internal.Recorded;
import io.akkord.table.internal.engine.Binding;
import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.internal.function.MacroBinding;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides the values of {@code random()} and the samples of one select. It stays with the client, which tells the planner its
 * number. For the values that no number can decide, it remembers the {@link Reading} that has drawn them.
 */
public final class Seed implements Binding {
    private final Set<Chance> chances;
    private volatile long number;
    private volatile AtomicReference<@Nullable Object> reader = new AtomicReference<>();

    private Seed(Set<Chance> chances, long number) {
        this.chances = chances;
        this.number = number;
    }

    /** Gives a new select a seed if it or one of its macros needs one. */
    static Relation.Select addedTo(Relation.Select select) {
        Set<Chance> chances = Chance.in(select.sql());
        for (Binding binding : select.bindings()) {
            if (binding instanceof MacroBinding macro) {
                chances.addAll(Chance.in(macro.definition()));
            }
        }
        if ((chances.isEmpty() && !Chance.samples(select.sql())) || !Recorded.patched("the seeds of tables")) {
            return select;
        }
        Seed seed = new Seed(chances, StableHash.of(Recorded.name("seed")));
        return new Relation.Select(
                select.sql(),
                select.tables(),
                Stream.concat(select.bindings().stream(), Stream.of(seed)).toList(),
                select.columnUse());
    }

    /** Whether the planner has a use for the number of a select's seed. */
    static boolean isReadBy(String sql) {
        return Chance.in(sql).contains(Chance.RANDOM) || Chance.samples(sql);
    }

    static Optional<Seed> of(Relation relation) {
        return relation instanceof Relation.Select select
                ? select.bindings().stream()
                        .filter(Seed.class::isInstance)
                        .map(Seed.class::cast)
                        .findAny()
                : Optional.empty();
    }

    /** Gives a select that was made again the values of the former one. */
    static void passOn(Relation former, Relation present) {
        of(former)
                .ifPresent(old -> of(present).ifPresent(seed -> {
                    seed.number = old.number;
                    seed.reader = old.reader;
                }));
    }

    /**
     * Gives the seeds of a job the numbers of its first start, so that the actions which follow it agree with it.
     *
     * @param recorded stores a text, or returns the one that was stored before
     */
    static void agree(List<Seed> seeds, UnaryOperator<String> recorded) {
        String[] numbers = recorded.apply(
                        seeds.stream().map(seed -> Long.toString(seed.number)).collect(Collectors.joining(" ")))
                .split(" ");
        for (int i = 0; i < seeds.size() && numbers.length == seeds.size(); i++) {
            seeds.get(i).number = Long.parseLong(numbers[i]);
        }
    }

    long number() {
        return number;
    }

    Set<Chance> chances() {
        return chances;
    }

    AtomicReference<@Nullable Object> reader() {
        return reader;
    }

    @Override
    public void bind(Workspace workspace) {
        throw new IllegalStateException("a seed is not sent to the engine");
    }
}
