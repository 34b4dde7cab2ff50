package io.akkord.table;

import static io.akkord.table.Exprs.col;
import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.Results;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChangingColumnsTest extends WithTables {
    private Path file;

    @BeforeEach
    void writeFile(@TempDir Path folder) throws IOException {
        file = Files.writeString(folder.resolve("grows.csv"), "id,x\n1,2\n");
    }

    private Table read() {
        return tables.csv(file.toString());
    }

    @Test
    void keptTablesAgreeWithNewOnesWhenTheirFileGainsOrLosesAColumn() throws IOException {
        List<UnaryOperator<Table>> steps = List.of(
                table -> table.with("z", "id + 1").where("z > 0").rename("z", "y"),
                table -> table.with("added", "7"),
                table -> tables.sql("from {0}", table.drop("id")).with("z", "1"),
                table -> people.join(table, "id"),
                table -> table.unionAll(table).sample(1, 1).fillNull(0),
                table -> table.describe().select("column"));
        Table source = read();
        List<Table> kept = steps.stream().map(step -> step.apply(source)).toList();

        for (String contents : List.of("id,x,added\n1,2,3\n", "id,other\n1,a\n")) {
            Files.writeString(file, contents);
            for (int i = 0; i < steps.size(); i++) {
                List<Row> expected = steps.get(i).apply(read()).rows();
                assertThat(kept.get(i).rows()).isEqualTo(expected);
                assertThat(steps.get(i).apply(source).rows()).isEqualTo(expected);
                assertThat(kept.get(i).columns()).isEqualTo(expected.get(0).names());
            }
        }
    }

    @Test
    void aNewColumnCanBeNamedAtOnce() throws IOException {
        Table kept = read();
        assertThat(kept.schema()).hasSize(2);
        Table named = kept.with("z", "x + 1").named("job");
        Files.writeString(file, "id,x,added\n1,2,3\n");

        assertThat(named.rows()).hasToString("[{id=1, x=2, added=3, z=3}]");
        assertThat(kept.rename("added", "y").rows()).hasToString("[{id=1, x=2, y=3}]");
        Files.writeString(file, "id\n1\n");
        assertThat(kept.schema()).hasSize(1);
    }

    @Test
    void aKeyThatHasBecomeTextIsRefused() throws IOException {
        Table joined = people.join(read(), "id");
        Files.writeString(file, "id,x\n01,2\n");

        assertRefused(joined::rows, "VARCHAR in the right one");
    }

    @Test
    void aChainOfCallsCostsNoMoreGraphsThanOne() {
        assertThat(graphsFor(20)).isEqualTo(graphsFor(1));
    }

    private int graphsFor(int calls) {
        int before = Results.await(session.graphs()).size();
        Table table = read();
        for (int call = 0; call < calls; call++) {
            table = table.with("x", col("x").plus(1)).where("x > 0");
        }
        assertThat(lines(table)).containsExactly("1 " + (2 + calls));
        return Results.await(session.graphs()).size() - before;
    }

    @Test
    void aTableDescribesItselfWithoutAGraph() {
        Table table = read().where("x > 0");

        assertThat(table).hasToString("Table from " + file.toString().replace('\\', '/'));
        assertThat(people.named("job")).hasToString("Table[id INTEGER, name VARCHAR] named job from records of Person");
        assertThat(Results.await(session.graphs())).isEmpty();
        table.columns();
        assertThat(table.toString()).startsWith("Table[id BIGINT, x BIGINT] from ");
    }
}
