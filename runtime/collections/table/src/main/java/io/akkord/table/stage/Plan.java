package io.akkord.table.stage;

import io.akkord.table.source.TableFacts;
import java.util.List;

/**
 * How a query is run.
 *
 * @param stages each after those that it reads; the last gives the result
 * @param result its columns, and what is expected of its rows
 * @param remarks why something is not spread over several tasks
 * @param engine the version of DuckDB that made the plan; another might send a key to another partition
 */
public record Plan(List<Stage> stages, TableFacts result, List<String> remarks, String engine) {
    /** The inputs that read a source, by its place among the definitions of the query. */
    public List<Input> inputsOf(int definition) {
        return stages.stream()
                .flatMap(stage -> stage.inputs().stream())
                .filter(input -> !input.origin().isStage() && input.origin().index() == definition)
                .toList();
    }
}
