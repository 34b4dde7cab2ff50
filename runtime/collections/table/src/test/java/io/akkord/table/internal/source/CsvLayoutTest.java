package io.akkord.table.internal.source;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.Charset;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Where the table is in a file, and how its cells are set apart. */
class CsvLayoutTest extends WithFiles {
    private static final String CLEAN = "name,city,n\nAda,Zürich,1\nBo,Köln,2\n";

    @Test
    void separatorsQuotesSpacesAndLineEndsMakeNoDifference() throws Exception {
        for (String text : List.of(
                CLEAN.replace(',', ';'),
                CLEAN.replace(',', '\t'),
                CLEAN.replace(',', '|'),
                "sep=:\n" + CLEAN.replace(',', ':'),
                CLEAN.replaceFirst(",", " , ").replace(",1", ", 1 "),
                CLEAN.replaceAll("[^,\n]+", "\"$0\""),
                CLEAN.replace("\n", "\r\n"),
                CLEAN.replace('\n', '\r'),
                CLEAN.replace("\n", ",\n"),
                CLEAN.strip())) {
            assertClean(csv(text));
        }
    }

    @Test
    void titlesAndEmptyRowsAreLeftOutAndThatIsShown() throws Exception {
        for (String above : List.of("Sales\n", "Sales, 2024\n\n", "Sales,,\n,,\n", "# a\n# b\n", "From:,Ada\n")) {
            assertClean(csv(above + CLEAN));
            assertGuessed(csv(CSV), "titles", "skip");
        }
        assertClean(csv("\n" + CLEAN.replace("1\n", "1\n\n  \n") + "\n\n"));
        assertGuessed(csv(CSV), "empty rows", "row 4", "keep_empty_rows");
        assertRead(csv("a,b\n1,2\n\n", CSV.withKeepEmptyRows(true)), "a BIGINT, b BIGINT", "1|2", "null|null");
    }

    @Test
    void titlesAreAlsoFoundAboveMereText() throws Exception {
        assertRead(csv("Team,,\na,b,c\nx,y,z\n"), "a VARCHAR, b VARCHAR, c VARCHAR", "x|y|z");
        assertRead(csv("# one\n# two\na,b\nx,y\nz,w\n"), "a VARCHAR, b VARCHAR", "x|y", "z|w");
    }

    @Test
    void optionsSayWhatCannotBeGuessed() throws Exception {
        String text = "x y z\nname city n\n%note\n'Ada' 'Zürich' 1\nBo Köln 2\nend\n";

        assertClean(csv(
                text,
                CSV.withDelim(' ').withQuote("'").withComment('%').withSkip(1).withSkipFooter(1)));
        assertClean(csv(
                "a,b,c\n,,kg\nAda,Zürich,1\nBo,Köln,2",
                CSV.withSkip(2).withHeader(false).withNames("name", "city", "n")));
        assertRead(csv("a\n\"x\\\"y\\\\\"\n", CSV.withEscape('\\')), "a VARCHAR", "x\"y\\");
        assertRead(csv("a,b\n x ,\"y\n", CSV.withTrim(false).withQuote("")), "a VARCHAR, b VARCHAR", " x |\"y");
    }

    @Test
    void anEncodingIsToldByItsMarkOrAskedFor() throws Exception {
        for (String charset : List.of("UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE")) {
            write("a.csv", ("\ufeff" + CLEAN).getBytes(Charset.forName(charset)));
            assertClean(csv(CSV));
        }
        for (String charset : List.of("UTF-16LE", "windows-1252")) {
            write("a.csv", CLEAN.getBytes(Charset.forName(charset)));
            assertRefused(csv(CSV), "a.csv", " at line ", "encoding");
            assertClean(csv(CSV.withEncoding(charset)));
        }
        write("a.csv", "city\nМосква\n".getBytes(Charset.forName("windows-1251")));
        assertRefused(csv(CSV), "a.csv", "not UTF-8", "encoding");
        assertRead(csv(CSV.withEncoding("windows-1251")), "city VARCHAR", "Москва");
    }

    @Test
    void aByteOfAnotherEncodingFarDownIsNamed() throws Exception {
        write("a.csv", ("city\n" + "Oslo\n".repeat(20_000) + "Köln\n").getBytes(Charset.forName("windows-1252")));

        assertRefused(csv(CSV), "a.csv, row 20002, column 'city'", "encoding");
    }

    @Test
    void repeatedAndMissingNamesAreMadeUnique() throws Exception {
        assertRead(csv("a,A,,a_1\n1,2,3,4\n"), "a BIGINT, A_2 BIGINT, column2 BIGINT, a_1 BIGINT", "1|2|3|4");
        assertGuessed(csv(CSV), "'A_2', 'column2'", "names");
    }

    @Test
    void aFirstRowOfValuesIsNoHeaderUnlessTheyLabelColumns() throws Exception {
        assertRead(csv("Ada,1\nBo,2\n"), "column0 VARCHAR, column1 BIGINT", "Ada|1", "Bo|2");
        assertGuessed(csv(CSV), "no row names", "header");
        assertRead(csv("land,2023,2024\nx,1,2\n"), "land VARCHAR, 2023 BIGINT, 2024 BIGINT", "x|1|2");
        assertRead(csv("land,2024-01,2024-02\nx,1,2\n"), "land VARCHAR, 2024-01 BIGINT, 2024-02 BIGINT", "x|1|2");
        assertGuessed(csv("x,2023,2024\ny,,\nz,2020,2021\n"), "no row names");
        assertRead(csv(",0,1\n0,5,6\n"), "column0 BIGINT, 0 BIGINT, 1 BIGINT", "0|5|6");
    }

    @Test
    void aRowOfTotalsIsNeitherCountedNorDroppedUnasked() throws Exception {
        assertRefused(csv(CLEAN + "Total,,3\n"), "a.csv, row 4, column 'name'", "skip_footer");
        assertRefused(csv(CLEAN + ",Summe,3\n"), "a.csv, row 4, column 'city'", "skip_footer");
        assertClean(csv(CSV.withSkipFooter(1)));
    }

    @Test
    void rowsOfAnotherWidthAndStrayQuotesAreNamed() throws Exception {
        assertRefused(csv(CLEAN + "Cy,Rome, Italy,3\n"), "a.csv, row 4, column 4", "quotes");
        assertRefused(csv(CLEAN + "Cy,\"Rome,3\n"), "a.csv, row 4, column 2", "no closing quote");
        assertRefused(csv(CLEAN + "\"C\"y,Rome,3\n"), "a.csv, row 4, column 1", "closing quote");
        assertRefused(csv("a,b\n1,2\n3\n"), "a.csv, row 3, column 'b'", "null_padding");
        assertRead(csv(CSV.withNullPadding(true)), "a BIGINT, b BIGINT", "1|2", "3|null");
    }

    @Test
    void anEmptyPairOfQuotesIsNullOnlyWhereEvenNumbersHaveQuotes() throws Exception {
        assertRead(csv("\"a\"\n\"x\"\n\"\"\n"), "a VARCHAR", "x", "");
        assertRead(csv("\"a\",\"n\"\n\"\",\"1\"\n"), "a VARCHAR, n BIGINT", "null|1");
        assertGuessed(csv(CSV), "allow_quoted_nulls");
        assertRead(csv(CSV.withAllowQuotedNulls(false)), "a VARCHAR, n BIGINT", "|1");
    }

    @Test
    void whatIsNoTableIsRefused() throws Exception {
        assertRefused(csv("\n\n"), "is empty");
        write("a.csv", new byte[] {'P', 'A', 'R', '1', 0, -1, -2, 0});
        assertRefused(csv(CSV), "a.csv is not text");
    }

    @Test
    void anUnknownOptionOrAWrongValueIsRefusedAtOnce() {
        assertThatThrownBy(() -> csv(CSV.with("decimal", ",")))
                .hasMessageContainingAll("decimal ", "decimal_separator");
        assertThatThrownBy(() -> csv(CSV.withEscape('§'))).hasMessageContainingAll("escape", "§", "ASCII");
        assertThatThrownBy(() -> csv(CSV.withEncoding("ansi"))).hasMessageContainingAll("encoding", "ansi");
    }

    private static void assertClean(TableSource source) throws Exception {
        assertRead(source, "name VARCHAR, city VARCHAR, n BIGINT", "Ada|Zürich|1", "Bo|Köln|2");
    }
}
