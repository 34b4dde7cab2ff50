package io.akkord.core.graph.compiler;

import io.akkord.api.TaskOptions;
import io.akkord.api.internal.bytes.PackedWriter;
import io.akkord.core.graph.TableCodec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The distinct options of one graph's tasks. Nearly all tasks have those of the task before, which is tried first. */
final class OptionsTable {

    /** It lacks the first row, so that most graphs never hash their options. */
    private final Map<TaskOptions, Integer> index = new HashMap<>();

    private final List<TaskOptions> rows = new ArrayList<>();
    private final ContentIndex contents = new ContentIndex();
    private int last;

    int rowOf(TaskOptions options) {
        if (rows.isEmpty()) {
            add(options);
        } else if (!rows.get(last).equals(options)) {
            last = rows.getFirst().equals(options) ? 0 : index.computeIfAbsent(options, this::add);
        }
        return last;
    }

    private int add(TaskOptions options) {

        rows.add(options);
        PackedWriter out = new PackedWriter();
        TableCodec.write(out, options);
        contents.add(new ContentHash().begin().add(out.toBytes()).end());
        return rows.size() - 1;
    }

    /** Adds what tells the row's options from others. */
    void addContent(int row, ContentHash to) {
        to.add(contents.high(row), contents.low(row));
    }

    TaskOptions row(int row) {
        return rows.get(row);
    }

    int size() {
        return rows.size();
    }

    List<TaskOptions> rowsFrom(int first) {
        return List.copyOf(rows.subList(first, rows.size()));
    }
}
