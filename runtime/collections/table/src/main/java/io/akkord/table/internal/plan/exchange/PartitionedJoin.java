package io.akkord.table.internal.plan.exchange;

import io.akkord.table.internal.plan.syntax.Expression;
import io.akkord.table.internal.stage.StageSizes;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** A join whose sides are both divided by their keys. A side that is divided so already stays where it is; the larger one, if the two do not agree. */
final class PartitionedJoin {

    /** @param keys places among those of the join */
    private record Division(List<Integer> keys, int tasks) {}

    private final Stages stages;
    private final Exchanges exchanges;
    private final Joins joins;
    private final Join join;
    private final List<Exchanges.Side> sides;
    private final Division division;
    private final Map<Integer, Exchange> written = new HashMap<>();

    PartitionedJoin(Stages stages, Joins joins, Fragment left, Fragment right, Join join) {
        this.stages = stages;
        this.exchanges = new Exchanges(stages);
        this.joins = joins;
        this.join = join;
        this.sides = List.of(new Exchanges.Side(left, join.leftKeys()), new Exchanges.Side(right, join.rightKeys()));
        int wanted = stages.bucketsFor(List.of(left, right));
        this.division = sides.stream()
                .sorted(Comparator.comparingDouble(side -> -side.rows().bytes()))
                .flatMap(side -> divisionOf(side).stream())
                .filter(present -> present.tasks() * 2 >= wanted)
                .findFirst()
                .orElse(new Division(Stages.first(join.keys().size()), wanted));
    }

    private static Optional<Division> divisionOf(Exchanges.Side side) {
        return side.rows()
                .spread()
                .placesIn(side.keys())
                .map(places -> new Division(places, side.rows().partitions()));
    }

    int tasks() {
        return division.tasks();
    }

    double bytesToMove() {
        return moving().stream().mapToDouble(side -> rows(side).bytes()).sum();
    }

    Fragment plan() {
        List<Integer> moving = moving();
        if (!stages.isAdaptive()
                || tasks() == 1
                || moving.isEmpty()
                || exchanges.isSmall(List.of(rows(0), rows(1)), tasks())
                || (moving.size() == 1 && isBalanced(exchange(moving.getFirst()).measured()))) {
            return joined(List.of(divided(0), divided(1)));
        }
        return moving.size() == 1 ? adapted() : withoutExchangingBoth().orElseGet(this::adapted);
    }

    /** The side that is likelier to turn out small is written first. If it does, the other one need not move. */
    private Optional<Fragment> withoutExchangingBoth() {
        return Stream.of(0, 1)
                .filter(side ->
                        !rows(side).isCertain() && (join.mayBroadcastRight() || (side == 0 && join.mayBroadcastLeft())))
                .min(Comparator.comparingDouble(side -> rows(side).bytes()))
                .flatMap(side -> {
                    Fragment real = exchange(side).measured().undone();
                    return joins.unlessPartitioned(side == 0 ? real : rows(0), side == 0 ? rows(1) : real, join);
                });
    }

    private boolean isBalanced(Exchange moved) {
        return !exchanges.isTooNarrow(List.of(moved))
                && moved.sizes()
                        .filter(sizes -> Skew.exists(List.of(sizes), exchanges.readersFor(List.of(moved))))
                        .isEmpty();
    }

    private Fragment adapted() {
        List<Exchange> both = exchanges.widened(List.of(exchange(0), exchange(1)));
        List<StageSizes> sizes =
                both.stream().flatMap(each -> each.sizes().stream()).toList();
        int tasks = exchanges.readersFor(both);
        if (sizes.size() < both.size() || !Skew.exists(sizes, tasks)) {
            return joined(exchanges.coalesced(both));
        }
        Function<Join, Fragment> split = how -> {
            Skew.Tasks slices = new Skew(sizes.get(0), sizes.get(1), how).balanced(tasks);
            Fragment left = both.get(0).read(slices.left());
            return Joins.inPlace(left, both.get(1).read(slices.right()), how, left.spread());
        };
        return joins.mayRewrite()
                        && SkewedJoin.appliesTo(join)
                        && !new Skew(sizes.get(0), sizes.get(1), join).canBeSplit()
                ? new SkewedJoin(stages, joins.withoutRewrites(), both.get(0), both.get(1), join).plan(split)
                : split.apply(join);
    }

    private Fragment joined(List<Fragment> met) {
        return Joins.inPlace(
                met.get(0),
                met.get(1),
                join,
                met.get(join.kind() == Join.Kind.RIGHT ? 1 : 0).spread());
    }

    private Fragment divided(int side) {
        if (!moving().contains(side)) {
            return rows(side);
        }
        return tasks() == 1 ? stages.gather(rows(side)) : exchange(side).readBy(tasks());
    }

    private Exchange exchange(int side) {
        List<Expression> keys =
                division.keys().stream().map(sides.get(side).keys()::get).toList();
        return written.computeIfAbsent(
                side, any -> Exchange.write(stages, new Exchanges.Side(rows(side), keys), tasks()));
    }

    private List<Integer> moving() {
        return Stream.of(0, 1)
                .filter(side -> !divisionOf(sides.get(side)).equals(Optional.of(division)))
                .toList();
    }

    private Fragment rows(int side) {
        return sides.get(side).rows();
    }
}
