package io.akkord.table.internal.plan.exchange;

import io.akkord.table.internal.plan.syntax.Expression;
import io.akkord.table.internal.plan.syntax.Field;
import io.akkord.table.internal.plan.syntax.NotDistributable;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/**
 * Brings the sides of a join together, in the way that costs least: all of one side to each task of the other, or both divided by their
 * keys. Before that the keys of a few left rows may sieve the right ones. Costs are counted in bytes that are read from a local Parquet file.
 */
public final class Joins {
    private static final double WRITING = 2;
    private static final double HASH_TABLE = 1;
    private static final double PROBING = 0.5;
    private static final double EXCHANGING = 6;
    private static final double MOST_BROADCAST_PARTITIONS = 4;

    /** Which sides a way of joining relies on to be small. */
    private enum Small {
        NEITHER,
        LEFT,
        RIGHT,
        BOTH
    }

    private record Way(double cost, Small small, Supplier<Fragment> go) {}

    private final Stages stages;
    private final boolean mayRewrite;

    public Joins(Stages stages) {
        this(stages, true);
    }

    private Joins(Stages stages, boolean mayRewrite) {
        this.stages = stages;
        this.mayRewrite = mayRewrite;
    }

    /** Whether a {@link SkewedJoin} is allowed. The joins that it is made of must not become such ones again. */
    boolean mayRewrite() {
        return mayRewrite;
    }

    Joins withoutRewrites() {
        return new Joins(stages, false);
    }

    public Fragment join(Fragment left, Fragment right, Join join) {
        return left.partitions() == 1 && right.partitions() == 1
                ? inPlace(left, right, join, left.spread())
                : checked(left, right, (one, other) -> best(one, other, join));
    }

    /** Plans the join only if the best way is not to divide both sides by their keys. */
    Optional<Fragment> unlessPartitioned(Fragment left, Fragment right, Join join) {
        Small small = best(left, right, join).small();
        return small == Small.LEFT || small == Small.RIGHT ? Optional.of(join(left, right, join)) : Optional.empty();
    }

    /** Measures each side that the chosen way relies on to be small, and then chooses again. */
    private Fragment checked(Fragment left, Fragment right, BiFunction<Fragment, Fragment, Way> choice) {
        Way way = choice.apply(left, right);
        if ((way.small() == Small.RIGHT || way.small() == Small.BOTH) && stages.mayBeTooLarge(right)) {
            return checked(left, stages.measured(right), choice);
        }
        if ((way.small() == Small.LEFT || way.small() == Small.BOTH) && stages.mayBeTooLarge(left)) {
            return checked(stages.measured(left), right, choice);
        }
        return way.go().get();
    }

    /**
     * Joins sides whose partners are in the same tasks.
     *
     * @param driver the partitions that the result has, before nulls are put in
     */
    static Fragment inPlace(Fragment left, Fragment right, Join join, Partitioning driver) {
        Fragment joined = Fragment.combining(
                        List.of(left, right), join.sql(left.from(), right.from()), spread(driver, join))
                .expecting(join.rows(left, right))
                .guaranteeing(Guarantees.ofJoin(left.guarantees(), right.guarantees(), join))
                .evaluating(List.of(join.condition()))
                .reordered();
        Fragment narrowed = join.givesRightColumns() ? joined : joined.keep(left.fields());
        return join.isAsOf() ? narrowed.byOrder() : narrowed;
    }

    /** Each row with those that a function makes of it. */
    public static Fragment lateral(Fragment left, Fragment function, Join join) {
        NotDistributable.when(!join.mayBroadcastRight(), "an outer join with a function");
        return Fragment.combining(List.of(left, function), join.sql(left.from(), function.from()), left.spread())
                .reordered();
    }

    /** After a join of the kind MARK: its answer as a field. */
    public static Fragment marked(Fragment joined, String marker, Field as) {
        return joined.extend(Map.of(as, Expression.around(marker, List.of())));
    }

    private static Partitioning spread(Partitioning driver, Join join) {
        Partitioning known = join.kind() == Join.Kind.FULL ? driver.unknown() : driver;
        if (join.kind() == Join.Kind.INNER) {
            for (Join.Key key : join.keys()) {
                known = known.knowing(key.left().sql(), key.right().sql());
            }
        }
        return known;
    }

    private Way best(Fragment left, Fragment right, Join join) {
        Way direct = direct(left, right, join);
        if (!join.mayBroadcastRight() || join.dividingKeys().isEmpty()) {
            return direct;
        }
        double keyBytes = left.keep(Expression.fieldsOf(join.leftKeys())).bytes();
        double cost = storeCost(left, 1)
                + right.partitions() * keyBytes * (1 + HASH_TABLE)
                + right.bytes() * PROBING
                + direct(left, fewer(right, left, join), join).cost();
        return cost < direct.cost() && stages.fitsOneTask(keyBytes)
                ? new Way(cost, Small.LEFT, () -> sieved(left, right, join))
                : direct;
    }

    /** A semi-join reduction: right rows without a partner are dropped before they travel. */
    private Fragment sieved(Fragment left, Fragment right, Join join) {
        StoredTable stored = stages.store(left);
        JoinKeys wanted = JoinKeys.of(stages, stages.read(stored, left.fields()), JoinKeys.swapped(join.keys()));
        Fragment probe = probeSide(right, join, right.rows());
        Fragment partners = withAllOfRight(
                        probe, wanted.table().rereadBy(probe.partitions()), Join.semi(wanted.equalities()))
                .expecting(right.rows());
        return checked(
                stages.read(stored, left.fields()).spread(left.spread()),
                fewer(partners, left, join),
                (one, other) -> direct(one, other, join));
    }

    /** The parts of a skewed join keep their partitions, which are balanced against each other. */
    private Fragment probeSide(Fragment staying, Join join, double joinedRows) {
        return mayRewrite && !join.keys().isEmpty() ? ProbeSide.coalesced(stages, staying, joinedRows) : staying;
    }

    private Fragment withAllOfRight(Fragment left, Fragment sent, Join join) {
        boolean prunes = stages.isAdaptive() && (join.kind() == Join.Kind.INNER || join.kind() == Join.Kind.SEMI);
        return inPlace(prunes ? JoinKeys.pruned(left, sent, join.keys()) : left, sent, join, left.spread());
    }

    private Fragment withAllOfLeft(Fragment sent, Fragment right, Join join) {
        boolean prunes = stages.isAdaptive() && join.kind() == Join.Kind.INNER;
        return inPlace(
                sent,
                prunes ? JoinKeys.pruned(right, sent, JoinKeys.swapped(join.keys())) : right,
                join,
                right.spread());
    }

    /** What is expected of the right side once it is sieved. */
    private static Fragment fewer(Fragment right, Fragment left, Join join) {
        return right.expecting(right.rows() * left.shareOf(join.leftKeys())).byPartition(Determinism.SAME_ROWS);
    }

    private Way direct(Fragment left, Fragment right, Join join) {
        boolean hasKeys = !join.dividingKeys().isEmpty();
        List<Way> ways = new ArrayList<>();
        if (join.mayBroadcastRight() && (!hasKeys || isSmall(right, left))) {
            ways.add(new Way(
                    broadcastCost(right, left),
                    hasKeys || join.mayBroadcastLeft() ? Small.RIGHT : Small.NEITHER,
                    () -> {
                        Fragment probe = probeSide(left, join, join.rows(left, right));
                        return withAllOfRight(probe, broadcast(right, probe.partitions()), join);
                    }));
        }
        if (join.mayBroadcastLeft() && (!hasKeys || isSmall(left, right))) {
            ways.add(new Way(broadcastCost(left, right), Small.LEFT, () -> {
                Fragment probe = probeSide(right, join, join.rows(left, right));
                return withAllOfLeft(broadcast(left, probe.partitions()), probe, join);
            }));
        }
        if (hasKeys) {
            PartitionedJoin divided = new PartitionedJoin(stages, this, left, right, join);
            ways.add(new Way(
                    EXCHANGING * divided.bytesToMove(),
                    divided.tasks() == 1 ? Small.BOTH : Small.NEITHER,
                    divided::plan));
        } else if (ways.isEmpty()) {
            ways.add(new Way(
                    0,
                    Small.NEITHER,
                    () -> inPlace(stages.gather(left), stages.gather(right), join, Partitioning.over(1))));
        }
        return Collections.min(ways, Comparator.comparingDouble(Way::cost));
    }

    /** A side may exceed the size of a partition if earlier joins have made each partition of the other side larger still. */
    private boolean isSmall(Fragment sent, Fragment staying) {
        return stages.fitsOneTask(sent.bytes())
                || (stages.isAdaptive()
                        && stages.fitsOneTask(sent.bytes() / MOST_BROADCAST_PARTITIONS)
                        && staying.partitions() > MOST_BROADCAST_PARTITIONS
                        && 2 * sent.bytes() < staying.bytes() / staying.partitions());
    }

    /** Sending the larger side leaves the work to the few tasks of the smaller one: that counts as if each of its own did it all. */
    private static double broadcastCost(Fragment sent, Fragment staying) {
        int tasks = Math.max(staying.partitions(), sent.bytes() > staying.bytes() ? sent.partitions() : 1);
        return Math.min(rereadCost(sent, tasks), storeCost(sent, tasks)) + (tasks - 1) * sent.bytes() * HASH_TABLE;
    }

    private static double rereadCost(Fragment sent, int tasks) {
        return sent.rereadBytes() * (tasks - 0.5);
    }

    private static double storeCost(Fragment sent, int tasks) {
        return sent.bytes() * (WRITING + tasks);
    }

    private Fragment broadcast(Fragment sent, int tasks) {
        return (rereadCost(sent, tasks) <= storeCost(sent, tasks) ? sent : stages.cut(sent)).rereadBy(tasks);
    }
}
