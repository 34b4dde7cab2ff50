package io.akkord.core.graph;

import io.akkord.api.internal.QueryLabel;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Stores a {@link QueryLabel} as the first line of {@link ProgramCode#hindrance}, from cluster version 3 on. */
public final class QueryLine {
    private static final Pattern LINE = Pattern.compile("Query (\\w++) (\\w++) ([\\w+/=]*+)\n");

    private QueryLine() {}

    /** Adds the label to the first segment of a graph. */
    public static GraphSegment add(QueryLabel label, GraphSegment first) {
        ProgramCode code = first.operationTable().get(0).program();
        String text = Base64.getEncoder().encodeToString(label.text().getBytes(StandardCharsets.UTF_8));
        String line = "Query " + label.id() + " " + label.step() + " " + text + "\n";
        return first.withProgram(new ProgramCode(code.hash(), line + strip(code.hindrance()), code.classes()));
    }

    public static Optional<QueryLabel> of(CompiledGraph graph) {
        Matcher line = LINE.matcher(
                graph.operationCount() == 0
                        ? ""
                        : graph.operationAt(0).program().hindrance());
        if (!line.lookingAt()) {
            return Optional.empty();
        }
        try {
            String text = new String(Base64.getDecoder().decode(line.group(3)), StandardCharsets.UTF_8);
            return Optional.of(new QueryLabel(line.group(1), line.group(2), text));
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }

    /** The text without this line, for messages. */
    public static String strip(String hindrance) {
        Matcher line = LINE.matcher(hindrance);
        return line.lookingAt() ? hindrance.substring(line.end()) : hindrance;
    }
}
