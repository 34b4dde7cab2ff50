package io.akkord.stream.internal.operator;

import io.akkord.api.internal.bytes.PackedWriter;
import io.akkord.stream.internal.state.PartitionState;
import io.akkord.stream.internal.state.StateEntry;
import io.akkord.stream.internal.state.StateKey;
import io.akkord.stream.process.ListState;
import io.akkord.stream.process.MapState;
import io.akkord.stream.process.ValueState;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The value, list and map states of one key. The suffix of an entry is its kind, its name, a zero, and its place or its map key. */
final class NamedStates {
    private final PartitionState state;
    private final StateKey key;
    private final List<Object> valuesRead = new ArrayList<>();

    NamedStates(PartitionState state, StateKey key) {
        this.state = state;
        this.key = key;
    }

    List<Object> valuesRead() {
        return valuesRead;
    }

    <V> ValueState<V> value(String name) {
        return new Single<>(name);
    }

    <V> ListState<V> list(String name) {
        return new Elements<>(name);
    }

    <M, V> MapState<M, V> map(String name) {
        return new Entries<>(name);
    }

    private static Object present(@Nullable Object value) {
        return Objects.requireNonNull(value, "state cannot hold null; remove the value, or store an Optional");
    }

    private abstract class Named<V> {
        final byte[] first;

        Named(char kind, String name) {
            this.first =
                    new PackedWriter().oneByte(kind).sizedText(name).oneByte(0).toBytes();
        }

        byte[] end() {
            byte[] end = first.clone();
            end[end.length - 1] = 1;
            return end;
        }

        Stream<Object> all() {
            return state.range(key, first, end()).stream()
                    .map(row -> row.entry().value());
        }

        Optional<Object> find(byte[] suffix) {
            return Optional.ofNullable(state.get(key, suffix)).map(StateEntry::value);
        }

        @SuppressWarnings("unchecked") // the user's code casts it, and a failure of that is recognised by its class
        V typed(Object value) {
            valuesRead.add(value);
            return (V) value;
        }

        void deleteAll() {
            state.deleteRange(key, first, end());
        }
    }

    private final class Single<V> extends Named<V> implements ValueState<V> {
        Single(String name) {
            super('v', name);
        }

        @Override
        public Optional<V> get() {
            return find(first).map(this::typed);
        }

        @Override
        public void set(V value) {
            state.put(key, first, new StateEntry(StateEntry.UNDECLARED, present(value)));
        }

        @Override
        public void clear() {
            state.delete(key, first);
        }
    }

    private final class Elements<V> extends Named<V> implements ListState<V> {
        Elements(String name) {
            super('l', name);
        }

        @Override
        public void add(V value) {
            state.put(
                    key,
                    state.appended(new PackedWriter().raw(first)),
                    new StateEntry(StateEntry.UNDECLARED, present(value)));
        }

        @Override
        public void clear() {
            deleteAll();
        }

        @Override
        public List<V> get() {
            return all().map(this::typed).collect(Collectors.toCollection(ArrayList::new));
        }
    }

    private final class Entries<M, V> extends Named<V> implements MapState<M, V> {
        Entries(String name) {
            super('m', name);
        }

        byte[] suffix(M mapKey) {
            return new PackedWriter()
                    .raw(first)
                    .raw(state.key(Values.copy(present(mapKey))).canonical())
                    .toBytes();
        }

        @Override
        public Optional<V> get(M mapKey) {
            return find(suffix(mapKey)).map(entry -> typed(((List<?>) entry).get(1)));
        }

        @Override
        public boolean contains(M mapKey) {
            return state.contains(key, suffix(mapKey));
        }

        @Override
        public void put(M mapKey, V value) {
            state.put(key, suffix(mapKey), new StateEntry(StateEntry.MAP_ENTRY, List.of(mapKey, present(value))));
        }

        @Override
        public void clear() {
            deleteAll();
        }

        @Override
        public void remove(M mapKey) {
            state.delete(key, suffix(mapKey));
        }

        @Override
        @SuppressWarnings("unchecked") // as in typed
        public Map<M, V> toMap() {
            Map<M, V> entries = new LinkedHashMap<>();
            all().map(entry -> (List<?>) entry)
                    .forEach(entry -> entries.put((M) typed(entry.get(0)), typed(entry.get(1))));
            return entries;
        }
    }
}
