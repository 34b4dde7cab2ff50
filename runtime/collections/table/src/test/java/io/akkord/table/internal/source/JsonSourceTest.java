package io.akkord.table.internal.source;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class JsonSourceTest extends WithFiles {
    @Test
    void anArrayAndLinesAreTheSameTable() throws Exception {
        String one = "{\"n\": 1, \"day\": \"2024-01-15\"}";
        String two = "{\"ok\": true, \"n\": 2.5}";
        for (String text : List.of(one + "\n" + two, "\ufeff" + one + two + "\r\n\r\n", "[" + one + "," + two + ",]")) {
            assertRead(json(text), "n DOUBLE, day DATE, ok BOOLEAN", "1.0|2024-01-15|null", "2.5|null|true");
        }
        assertRead(json("[1, null, 3]"), "json BIGINT", "1", "null", "3");
    }

    @Test
    void objectsAndArraysBecomeStructsAndListsWithAllTheirDigits() throws Exception {
        assertRead(
                json("{\"at\": {\"x y\": 12345678901234567890123, \"l\": [0.5, NaN, null]}, \"s\": [\"é\", 1.10]}"),
                "at STRUCT(\"x y\" DECIMAL(38,0), l DOUBLE[]), s VARCHAR[]",
                "{'x y': 12345678901234567890123, 'l': [0.5, nan, NULL]}|[é, 1.10]");
    }

    @Test
    void valuesOfSeveralKindsStayTextOrJsonAndThatIsShown() throws Exception {
        TableSource source = json("{\"a\": 1, \"b\": [\"😀\\\"\"]}\n{\"a\": \"x\", \"b\": {\"c\": 1.10}}");

        assertRead(source, "a VARCHAR, b JSON", "1|[\"😀\\\"\"]", "x|{\"c\":1.10}");
        assertGuessed(source, "column 'a'", "several kinds", "a.json, row 2");
    }

    @Test
    void aGivenTypeReadsNumbersInStringsAndAddsAColumn() throws Exception {
        TableSource source = json(
                "{\"a\": \"1.50\", \"b\": {\"c\": 1}}",
                JSON.withTypes(Map.of("a", "DECIMAL(3,2)", "b", "JSON", "z", "DATE")));

        assertRead(source, "a DECIMAL(3,2), b JSON, z DATE", "1.50|{\"c\":1}|null");
    }

    @Test
    void whatTheSampleHasNotShownIsNamedRatherThanDroppedOrRounded() throws Exception {
        Map<String, String> problems = Map.of(
                "{\"m\": 1}", "column 'm': no sampled row has this field",
                "{\"n\": 1.5}", "column 'n': '1.5' is not a valid BIGINT",
                "{\"n\": \"1\"}", "column 'n': the string '1'",
                "{\"n\": [1]}", "column 'n': '[' is not the start of a valid 'BIGINT'",
                "{\"o\": {\"y\": 1}}", "column 'o': no sampled row has its field 'y'",
                "{\"o\": {\"x\": 1.5}}", "column 'o': '1.5' is not a valid BIGINT");
        for (Map.Entry<String, String> problem : problems.entrySet()) {
            String text = "{\"n\": 1, \"o\": {\"x\": 1}}\n".repeat(9) + problem.getKey();

            assertRefused(
                    json(text, JSON.withSampleSize(2)), 100, "a.json, row 10, " + problem.getValue(), "sample_size");
        }
    }

    @Test
    void aSampleOfExactly20000RowsIsNotCutShortLikeTheDefaultOne() throws Exception {
        String text = ("{\"s\": \"" + "x".repeat(10_000) + "\"}\n").repeat(500) + "{\"late\": 1}\n";

        assertRefused(json(text, JSON), "'late'", "sample_size");
        assertThat(Sources.facts(json(text, JSON.withSampleSize(20_000))).columns())
                .hasSize(2);
    }

    @Test
    void whatIsNoJsonOrHasNoOneMeaningIsNamed() throws Exception {
        assertRefused(json("{\"a\": 1}\n{\"a\": "), "a.json, row 2", "end-of-input");
        assertRefused(json("[{\"a\": 1}]\n[{\"a\": 2}]"), "a.json, row 2", "more data follows");
        assertRefused(json("{\"a\": null, \"a\": 2}"), "a.json, row 1", "'a' occurs twice");
        assertRefused(json("{\"a\": [{\"b\": 1}, {\"b\": 1, \"b\": 2}]}"), "column 'a'", "'b' occurs twice");
        assertRefused(json("{\"a\": \"x\\ud800\"}"), "a.json, row 1, column 'a'", "surrogate");
        assertRefused(json("[]"), "is empty");
    }
}
