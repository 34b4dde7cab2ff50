package io.akkord.table.internal.stage;

import io.akkord.table.internal.source.TableFacts;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * How a query is run.
 *
 * @param stages each after those that it reads; the last gives the result
 * @param result its columns, and what is expected of its rows
 * @param remarks why something is not spread over several tasks. Stored plans cannot gain a component, so these also say
 *     of which sources the plan {@linkplain #readsOnlyKnownColumnsOf reads only known columns}
 * @param engine the version of DuckDB that made the plan; another might send a key to another partition
 */
public record Plan(List<Stage> stages, TableFacts result, List<String> remarks, String engine) {
    private static final String ONLY_KNOWN_COLUMNS = "no unknown column is needed of source ";

    /** Returns the remarks that are meant for people. */
    public List<String> explanations() {
        return remarks.stream()
                .filter(remark -> !remark.startsWith(ONLY_KNOWN_COLUMNS))
                .toList();
    }

    /** Whether the plan would be the same if a source had more columns, by its place among the definitions of the query. */
    public boolean readsOnlyKnownColumnsOf(int definition) {
        return remarks.contains(ONLY_KNOWN_COLUMNS + definition);
    }

    public Plan readingOnlyKnownColumnsOf(IntStream definitions) {
        return new Plan(
                stages,
                result,
                Stream.concat(remarks.stream(), definitions.mapToObj(definition -> ONLY_KNOWN_COLUMNS + definition))
                        .toList(),
                engine);
    }

    /** The inputs that read a source, by its place among the definitions of the query. */
    public List<Input> inputsOf(int definition) {
        return stages.stream()
                .flatMap(stage -> stage.inputs().stream())
                .filter(input -> !input.origin().isStage() && input.origin().index() == definition)
                .toList();
    }
}
