package io.akkord.legacy.stream;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Cells by key, in an order that is the same in each run: what a lane keeps, or is sent. Nobody changes it. */
public record KeyedState(Map<Object, List<Cell>> cells) {

    public static final KeyedState EMPTY = new KeyedState(Map.of());

    /** The state behind a batch; it shares with this one the keys that the batch has not touched. */
    public KeyedState after(
            List<KeyedState> sent, long watermark, Operator.Open operator, Function<Object, Operator.Output> outputs)
            throws Exception {
        Map<Object, List<Cell>> next = new LinkedHashMap<>(cells);
        for (KeyedState piece : sent) {
            for (Map.Entry<Object, List<Cell>> entry : piece.cells.entrySet()) {
                Object key = entry.getKey();
                List<Cell> kept = next.getOrDefault(key, List.of()).stream()
                        .map(Cell::owned)
                        .collect(Collectors.toCollection(ArrayList::new));
                Operator.Output out = outputs.apply(key);
                for (Cell cell : entry.getValue()) {
                    operator.absorb(key, kept, cell.owned(), out);
                }
                next.put(key, kept);
            }
        }
        for (Map.Entry<Object, List<Cell>> entry : next.entrySet()) {
            if (entry.getValue().stream().anyMatch(cell -> cell.end() <= watermark)) {
                entry.setValue(
                        expire(entry.getKey(), entry.getValue(), watermark, operator, outputs.apply(entry.getKey())));
            }
        }
        next.values().removeIf(List::isEmpty);
        return new KeyedState(next);
    }

    private static List<Cell> expire(
            Object key, List<Cell> cells, long watermark, Operator.Open operator, Operator.Output out)
            throws Exception {
        List<Cell> left = new ArrayList<>();
        for (Cell cell : cells) {
            if (cell.end() <= watermark) {
                operator.expired(key, cell, out);
            } else {
                left.add(cell);
            }
        }
        return left;
    }
}
