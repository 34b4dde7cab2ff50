package io.akkord.execution.value;

import io.akkord.execution.value.layout.Classless;
import io.akkord.execution.value.type.Unencodable;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Collections that have an order of their own to go by, which travels with them, and queues. */
final class OrderedForms {

    /** Part of the format: places are never changed. */
    private static final List<Comparator<?>> ORDERS =
            List.of(Comparator.naturalOrder(), Comparator.reverseOrder(), String.CASE_INSENSITIVE_ORDER);

    private OrderedForms() {}

    static void addTo(Forms.Table table) {
        for (int i = 0; i < ORDERS.size(); i++) {
            int place = i;
            table.add(ORDERS.get(i).getClass(), (out, value) -> {
                out.oneByte(Tags.ORDER);
                out.oneByte(place);
            });
        }
        table.add(Tags.ORDER, OrderedForms::readKnownOrder);
        table.add(Tags.SORTED_SET_BY, in -> {
            TreeSet<@Nullable Object> set = new TreeSet<>(order(in));
            return fill(in, set);
        });
        table.add(Tags.SORTED_MAP_BY, in -> {
            TreeMap<@Nullable Object, @Nullable Object> map = new TreeMap<>(order(in));
            int count = in.count();
            for (int left = count; left > 0; left--) {
                in.putInto(map);
            }
            in.requireDistinct(count, map.size());
            return map;
        });
        table.add(
                Tags.DEQUE,
                ArrayDeque.class,
                (out, value) -> CollectionForms.writeElements(out, value.toArray()),
                in -> fill(in, new ArrayDeque<>()));
        table.add(
                Tags.PRIORITY_QUEUE,
                PriorityQueue.class,
                (out, value) -> {
                    writeOrder(out, value.comparator());
                    CollectionForms.writeElements(out, value.toArray());
                },
                in -> fill(in, new PriorityQueue<>(order(in))));
    }

    private static Comparator<?> readKnownOrder(ValueReader in) {
        int place = in.oneByte();
        if (place < 0 || place >= ORDERS.size()) {
            throw in.damaged("there is no order with the number " + place);
        }
        return ORDERS.get(place);
    }

    /** A comparator that is a value itself; one that is a lambda is refused. */
    static void writeOrder(ValueWriter out, @Nullable Comparator<?> order) {
        try {
            Forms.write(out, order);
        } catch (Unencodable refused) {
            throw new Unencodable("a collection with the comparator " + order
                    + " cannot be encoded; sort by the natural or the reverse order, by an enum or a record that is a"
                    + " Comparator, or pass a LinkedHashMap or LinkedHashSet, which keep their order");
        }
    }

    @SuppressWarnings("unchecked") // whether it can compare the elements shows when it does
    private static @Nullable Comparator<Object> order(ValueReader in) {
        Object order = in.value();
        if (in.isClassless() && order instanceof Classless) {
            // Without its class, the order is that in which the elements are read.
            return (unusedLater, unusedEarlier) -> 1;
        }
        if (order != null && !(order instanceof Comparator<?>)) {
            throw in.damaged("a " + order.getClass().getName() + " is not a comparator");
        }
        return (Comparator<Object>) order;
    }

    private static Collection<@Nullable Object> fill(ValueReader in, Collection<@Nullable Object> all) {
        int count = in.count();
        for (int left = count; left > 0; left--) {
            in.addTo(all);
        }
        in.requireDistinct(count, all.size());
        return all;
    }
}
