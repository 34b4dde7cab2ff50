package io.akkord.table;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.table.format.CsvOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DoubtfulTextTest extends WithTables {
    private static final String PRICES = "item,price\ntea,#DIV/0!\ncoffee,8.25\nbeans,1250.75\njam,4.25\n";

    @TempDir
    private Path folder;

    private String file(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text).toString();
    }

    @Test
    void numbersAmongTextAreNotOrderedAsText() throws IOException {
        Table csv = tables.csv(file("a.csv", PRICES));
        Table json = tables.json(file("a.jsonl", "{\"price\": \"n/a\"}\n{\"price\": 8.25}\n{\"price\": 1250.75}\n"));

        assertRefused(csv.agg(Exprs.max("price"))::rows, "'price'", "#DIV/0!", "TRY_CAST", "types");
        assertRefused(json.orderBy("price")::rows, "'price'", "row 2", "TRY_CAST");
        assertThat(lines(json.with("price", "try_cast(price as double)").cache().agg(Exprs.max("price"))))
                .containsExactly("1250.75");
    }

    @Test
    void suchAColumnCanStillBeDescribedPivotedAndDeclaredText() throws IOException {
        String url = file("a.csv", PRICES);
        Table prices = tables.csv(url);

        assertThat(lines(prices.describe().select("count", "max"))).containsExactly("4 tea", "4 NULL");
        assertThat(prices.groupBy("item").pivot("price", Exprs.count()).columns())
                .hasSize(5);
        assertThat(tables.sql("pivot {0} on price using count(*)", prices).columns())
                .hasSize(5);
        assertThat(lines(tables.sql("select max(price) from read_csv('" + url + "', types = {'price': 'VARCHAR'})")))
                .containsExactly("8.25");
    }

    @Test
    void codesOfOneLengthAreOrderedAsText() throws IOException {
        Table codes = tables.csv(file("a.csv", "zip,quarter\n80331,2026-Q1\n01234,2025-Q4\n"));

        assertThat(lines(codes.agg(Exprs.min("zip"), Exprs.max("quarter")))).containsExactly("01234 2026-Q1");
    }

    @Test
    void textKeepsItsSpacesUnlessItIsTrimmed() throws IOException {
        String url = file("a.csv", "code, n, note\n a, 1, \"x\"\na ,2 , \na,3,y \n");

        assertThat(tables.csv(url).rows())
                .hasToString("[{code= a, n=1, note=x}, {code=a , n=2, note= }, {code=a, n=3, note=y }]");
        assertThat(lines(tables.csv(url, CsvOptions.DEFAULT.withTrim(true))))
                .containsExactly("a 1 x", "a 2 NULL", "a 3 y");
        assertThat(lines(tables.csv(file("b.csv", "a, b\nx ,  y\n"), CsvOptions.DEFAULT.with("delim", ", "))))
                .containsExactly("x   y");
    }

    @Test
    void anEmptyRowWithACellForEachColumnIsData() throws IOException {
        assertThat(lines(tables.csv(file("a.csv", "n\n1\n\n3\n")))).containsExactly("1", "NULL", "3");
        assertThat(lines(tables.csv(file("b.csv", "a,b\n1,2\n\n,\n")))).containsExactly("1 2", "NULL NULL");
        assertThat(tables.csv(folder + "/a.csv", CsvOptions.DEFAULT.with("keep_empty_rows", false))
                        .count())
                .isEqualTo(2);
        assertRefused(tables.csv(file("c.csv", "a,b\nx,2\nTotal,2\n,\n"))::rows, "skip_footer = 1");
    }

    @Test
    void thePatternMustSayWhetherAHiddenFileIsData() throws IOException {
        file("jan.csv", "n\n1\n");
        file("_feb.csv", "n\n2\n");

        assertRefused(tables.csv(folder + "/*.csv")::count, "_feb.csv", "{*,_*}", "[!_]*");
        assertThat(tables.csv(folder + "/{*,_*}.csv").count()).isEqualTo(2);
        assertThat(tables.csv(folder + "/[!_]*.csv").count()).isOne();
    }

    @Test
    void numbersAmongTextAreFoundInNestedFieldsAndOnlyThere() throws IOException {
        Table json = tables.json(file("a.jsonl", """
                {"item": {"name": "tea", "offer": {"price": 9}}, "lines": [{"n": 1, "size": "XL"}], "codes": [9, "x"]}
                {"item": {"name": "jam", "offer": {"price": "n/a"}}, "lines": [{"n": 2, "size": 10}], "codes": [10]}
                """));

        assertRefused(
                json.orderBy(Exprs.expr("item.offer.price").asc())::rows,
                "field 'item'.'offer'.'price'",
                "row 2",
                "TRY_CAST");
        assertRefused(
                tables.sql("select max(size) from (select unnest(lines, recursive := true) from {0})", json)::rows,
                "'size'");
        assertRefused(tables.sql("select list_sort(codes) from {0}", json)::rows, "column 'codes'");
        assertRefused(tables.sql("select list_max(codes) from {0}", json)::rows, "column 'codes'");
        assertRefused(tables.sql("select max(lines[1].size) from {0}", json)::rows, "'size'");
        assertThat(lines(tables.sql(
                        "select min(item.name), max(lines[1].n), max(try_cast(item.offer.price as int)) from {0}",
                        json)))
                .containsExactly("jam 2 9");
        assertThat(json.describe().count()).isEqualTo(3);
        assertThat(lines(json.describe().select("max"))).containsOnly("NULL");
    }
}
