package io.akkord.table;

import io.akkord.table.query.Relation;
import io.akkord.table.schema.Column;
import java.util.List;
import java.util.Optional;

/** Rows with named, typed columns: lazy and immutable. */
public final class Table {
    final Runner runner;
    final Relation relation;

    Table(Runner runner, Relation relation) {
        this.runner = runner;
        this.relation = relation;
    }

    /** The same table, whose action runs as a graph of this name: a program that was killed goes on with it. */
    public Table named(String graph) {
        return new Table(runner.named(Optional.of(graph)), relation);
    }

    /** Actions as tasks, for who submits them. */
    public TableTasks tasks() {
        return new TableTasks(runner, relation);
    }

    public List<Row> rows() {
        return runner.compute(tasks().rows());
    }

    public long count() {
        return runner.compute(tasks().count());
    }

    public List<Column> schema() {
        return runner.unnamed().plan(relation).columns();
    }

    public List<String> guesses() {
        return runner.unnamed().plan(relation).facts().guesses();
    }

    public String explain() {
        return runner.unnamed().plan(relation).explain();
    }
}
