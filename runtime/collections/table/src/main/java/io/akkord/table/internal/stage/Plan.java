package io.akkord.table.internal.stage;

import io.akkord.table.internal.source.TableFacts;
import java.util.List;
import java.util.stream.IntStream;

/**
 * How a query is run.
 *
 * @param stages each after those that it reads; the last gives the result
 * @param result its columns, and what is expected of its rows
 * @param remarks why something is not spread over several tasks
 * @param engine the version of DuckDB that made the plan; another might send a key to another partition
 * @param withKnownColumns the sources of which it {@linkplain #readsOnlyKnownColumnsOf reads only known columns}
 */
public record Plan(
        List<Stage> stages, TableFacts result, List<String> remarks, String engine, List<Integer> withKnownColumns) {

    /** Whether the plan would be the same if a source had more columns, by its place among the definitions of the query. */
    public boolean readsOnlyKnownColumnsOf(int definition) {
        return withKnownColumns.contains(definition);
    }

    public Plan readingOnlyKnownColumnsOf(IntStream definitions) {
        return new Plan(stages, result, remarks, engine, definitions.boxed().toList());
    }

    /** The inputs that read a source, by its place among the definitions of the query. */
    public List<Input> inputsOf(int definition) {
        return stages.stream()
                .flatMap(stage -> stage.inputs().stream())
                .filter(input -> !input.origin().isStage() && input.origin().index() == definition)
                .toList();
    }
}
