package io.akkord.table.internal.query;

import io.akkord.api.internal.QueryLabel;
import io.akkord.api.internal.Redaction;
import io.akkord.api.internal.Surroundings;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Labels the graphs of queries for the console. An action is parsed, planned and run by several graphs in one thread. They
 * get the same id, and the next query begins when that thread plans again after a run. Safe for use by several threads.
 */
public final class QueryLabels {
    private static final int LONGEST_TEXT = 8_000;
    private static final int DEEPEST = 20;
    private static final String RUN = "run";

    @SuppressWarnings("ThreadLocalUsage") // Each statement has its own series of queries.
    private final ThreadLocal<@Nullable QueryLabel> last = new ThreadLocal<>();

    /** The texts that the user wrote, by the texts in which the parser has replaced the names of files. */
    private final Map<String, String> written = new ConcurrentHashMap<>();

    public QueryLabel parsing(String text) {
        return next("parse", text);
    }

    /** Shows a parsed statement as the user wrote it from now on. */
    public void parsed(String text, String rewritten) {
        written.put(rewritten, text);
    }

    public QueryLabel planning(Relation relation) {
        StringBuilder text = new StringBuilder();
        append(relation, 0, text);
        return next("plan", text.toString());
    }

    /** The label of a further graph of the query that this thread has planned last. */
    public QueryLabel step(String step) {
        QueryLabel planned = Objects.requireNonNullElseGet(last.get(), () -> next(step, ""));
        return new QueryLabel(planned.id(), step, planned.text());
    }

    public QueryLabel running() {
        QueryLabel label = step(RUN);
        last.set(label);
        return label;
    }

    private QueryLabel next(String step, String text) {
        QueryLabel before = last.get();
        String id = before == null || before.step().equals(RUN)
                ? "q" + Long.toUnsignedString(Surroundings.uniqueId().getLeastSignificantBits(), Character.MAX_RADIX)
                : before.id();
        QueryLabel label = new QueryLabel(id, step, Redaction.text(text.strip())).abbreviated(LONGEST_TEXT);
        last.set(label);
        return label;
    }

    private void append(Relation relation, int depth, StringBuilder text) {
        if (depth > DEEPEST || text.length() > LONGEST_TEXT) {
            text.append("…");
        } else if (relation instanceof Relation.Select select) {
            Map<String, Relation> inputs = new TreeMap<>(select.tables());
            String own = written.getOrDefault(select.sql(), select.sql());
            // The text that the user wrote names its files itself.
            inputs.values().removeIf(input -> input instanceof Relation.Scan && written.containsKey(select.sql()));
            append(own, inputs, depth, text);
        } else if (relation instanceof Relation.EachPartition each) {
            append(each.sql(), Map.of("input", each.input()), depth, text);
        } else {
            text.append(relation instanceof Relation.Scan ? "/* files */" : "/* rows */");
        }
    }

    private void append(String sql, Map<String, Relation> inputs, int depth, StringBuilder text) {
        String separator = "WITH ";
        for (Map.Entry<String, Relation> input : inputs.entrySet()) {
            text.append(separator).append(input.getKey()).append(" AS (");
            append(input.getValue(), depth + 1, text);
            text.append(")\n");
            separator = ", ";
        }
        text.append(sql);
    }
}
