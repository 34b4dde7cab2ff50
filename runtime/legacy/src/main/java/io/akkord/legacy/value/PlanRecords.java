package io.akkord.legacy.value;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.akkord.table.internal.plan.Layout;
import io.akkord.table.internal.scan.Filter;
import io.akkord.table.internal.scan.Selection;
import io.akkord.table.internal.stage.Origin;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The changes of the plans of queries. The releases kept some of their members as texts within others. */
final class PlanRecords {

    private static final String KNOWN_COLUMNS = "no unknown column is needed of source ";
    private static final String SAME_ROWS = "FROM input";
    private static final String LAYOUT = SAME_ROWS + " -- layout ";

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
    @JsonSubTypes({
        @JsonSubTypes.Type(value = Filter.And.class, name = "and"),
        @JsonSubTypes.Type(value = Filter.Or.class, name = "or"),
        @JsonSubTypes.Type(value = Filter.Comparison.class, name = "comparison"),
        @JsonSubTypes.Type(value = Filter.NullTest.class, name = "null")
    })
    private interface FilterNames {}

    private static final ObjectMapper JSON = new ObjectMapper().addMixIn(Filter.class, FilterNames.class);

    private PlanRecords() {}

    /** An input without columns from paths had its selection in place of the conditions on them. */
    static OldRecord readInput(OldRecord input) {
        List<String> conditions = input.get("pathConditions");
        return conditions.isEmpty() || input.<Origin>get("origin").pathColumns() > 0
                ? input
                : input.with("pathConditions", List.of())
                        .with("selection", Optional.of(parse(conditions.getFirst(), Selection.class)));
    }

    static OldRecord writeInput(OldRecord input) {
        return input.<Optional<Selection>>get("selection")
                .map(rows -> input.with(
                        "pathConditions", List.of(JSON.valueToTree(rows).toString())))
                .orElse(input)
                .without("selection");
    }

    static OldRecord readPlan(OldRecord plan) {
        List<String> remarks = plan.get("remarks");
        return plan.with(
                        "remarks",
                        remarks.stream()
                                .filter(remark -> !remark.startsWith(KNOWN_COLUMNS))
                                .toList())
                .with(
                        "withKnownColumns",
                        remarks.stream()
                                .filter(remark -> remark.startsWith(KNOWN_COLUMNS))
                                .map(remark -> Integer.valueOf(remark.substring(KNOWN_COLUMNS.length())))
                                .toList());
    }

    static OldRecord writePlan(OldRecord plan) {
        Stream<String> known =
                plan.<List<Integer>>get("withKnownColumns").stream().map(source -> KNOWN_COLUMNS + source);
        return plan.with(
                        "remarks",
                        Stream.concat(plan.<List<String>>get("remarks").stream(), known)
                                .toList())
                .without("withKnownColumns");
    }

    static OldRecord readLayout(OldRecord query) {
        String sql = query.get("sql");
        return sql.startsWith(LAYOUT)
                ? query.with("sql", SAME_ROWS)
                        .with("layout", Optional.of(parse(sql.substring(LAYOUT.length()), Layout.class)))
                : query;
    }

    static OldRecord writeLayout(OldRecord query) {
        return query.<Optional<Layout>>get("layout")
                .map(layout -> query.with("sql", LAYOUT + JSON.valueToTree(layout) + "\n"))
                .orElse(query)
                .without("layout");
    }

    private static <T> T parse(String text, Class<T> type) {
        try {
            return JSON.readValue(text, type);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }
}
