package io.akkord.table.internal.query;

import io.akkord.api.StableHash;
import io.akkord.api.internal.Recorded;
import io.akkord.table.internal.engine.Binding;
import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.internal.source.sql.SqlTokens;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides the values of {@code random()} in one select. It stays with the client, which tells the planner its number. */
public final class Seed implements Binding {
    private volatile long number;

    private Seed(long number) {
        this.number = number;
    }

    /** Returns the bindings of a new select, with a seed if it needs one. */
    public static List<Binding> addedTo(List<Binding> bindings, String sql) {
        return new SqlTokens(sql).mayCall("random") && Recorded.patched("the seeds of tables")
                ? Stream.concat(bindings.stream(), Stream.of(new Seed(StableHash.of(Recorded.name("seed")))))
                        .toList()
                : bindings;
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
        of(former).ifPresent(old -> of(present).ifPresent(seed -> seed.number = old.number));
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

    @Override
    public void bind(Workspace workspace) {
        throw new IllegalStateException("a seed is not sent to the engine");
    }
}
