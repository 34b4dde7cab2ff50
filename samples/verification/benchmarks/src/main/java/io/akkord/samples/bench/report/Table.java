package io.akkord.samples.bench.report;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** The table of one section in Markdown, and the rows that the section gives to the README. */
final class Table {

    private final int width;
    private final List<String> rows = new ArrayList<>();
    private final Map<Headline, String> headlines = new EnumMap<>(Headline.class);

    Table(String... columns) {
        width = columns.length;
        rows.add(line(List.of(columns)));
        rows.add("|---".repeat(width) + "|");
    }

    static Table ofTargets() {
        return new Table("Measurement", "Result", "Target");
    }

    /** Adds a row of texts and figures. Cells that are left out at its end stay empty. */
    Table row(Object... values) {
        List<String> cells = new ArrayList<>();
        for (Object value : values) {
            if (value instanceof Figure.Judged judged) {
                cells.add(judged.isMet() ? judged.result().toString() : "**" + judged.result() + "**");
                cells.add(judged.target());
            } else {
                cells.add(value.toString());
            }
        }
        cells.addAll(Collections.nCopies(width - cells.size(), ""));
        rows.add(line(cells));
        return this;
    }

    Table headline(Headline headline, Figure akkord, String peers) {
        headlines.put(headline, line(List.of(headline.label, akkord.toString(), peers)));
        return this;
    }

    String markdown() {
        return String.join("\n", rows);
    }

    Map<Headline, String> headlines() {
        return Collections.unmodifiableMap(headlines);
    }

    private static String line(List<String> cells) {
        return ("| " + String.join(" | ", cells) + " |").replace("  ", " ");
    }
}
