package io.akkord.table.internal.source;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A guess is right, or the error asks for the option. */
class CsvGuessesTest extends WithFiles {
    @Test
    void numeralsThatLabelColumnsAreNames() throws Exception {
        for (String text : List.of(
                "country,2023\nDE,83.2\nFR,68.1",
                "Country,2023\nChad,83.2\nPeru,68.1",
                "Region,0-14,15-64,65+\nNorth,120,540,180\nSouth,1,2,3",
                "store,1,2,3\nA,120,540,7\nB,140,610,9",
                "Store,202401,202402\nA,1,2\nB,3,4",
                "Name,25%,50%\nA,1,2\nB,3,4",
                ",0\n0,0.5\n1,0.7",
                "0,1,2\n0.5,0.1,0.2\n0.7,0.3,0.1",
                "Site,2024-01-31\nA,1\nB,2",
                "\"k\",\"7\"\n\"a\",8\n\"b\",9")) {
            assertThat(Sources.rows(csv(text))).as(text).hasSize(2);
        }
    }

    @Test
    void aQuotedNumeralAboveBareValuesIsAName() throws Exception {
        assertRead(csv("\"7\"\n2\ninf\n3\n"), "7 DOUBLE", "2.0", "inf", "3.0");
    }

    @Test
    void aFirstRowLikeTheOthersIsData() throws Exception {
        for (String text : List.of(
                "1,2,3\n4,5,6\n7,8,9",
                "1,2,3\n10,20,30\n100,200,300",
                "a,1,2\nb,3,4\nc,9,5",
                "Ada,2001\nBo,1999\nCy,2010",
                "0,0\n0.5,0.25\n1.5,2.25",
                "1,,\n\n2,2,3\n3,5,6",
                "x,2000\ny,35\nx,7",
                "\"Ada\",1\n\"Bo\",2\n\"Cy\",3",
                "a,5%\nb,7%\nc,8%",
                "2024-01-01,1\n2024-01-02,250\n2024-01-03,300",
                "#fff,1\n#000,2\n#abc,3")) {
            assertThat(Sources.rows(csv(text))).as(text).hasSize(3);
        }
    }

    @Test
    void aDoubtfulHeaderIsAskedFor() throws Exception {
        for (String text : List.of(
                "Country,2023\nChad,4100\nPeru,2800",
                "tea,10,20,30\njam,12.5,22.5,31.5\nrum,9.5,19.5,28.5",
                "tea,2000\njam,1500.5\nrum,990.5",
                "Store,1,2,3\nNorth,120,540,700\nSouth,140,610,900",
                "Product,1,2,3\ntea,5,3,4\njam,7,2,1",
                "Ann,10+\nBob,7\nCy,9",
                "0,1\n0.3,0.9\n0.2,0.8",
                "store,101,205\nA,7,3\nB,5,8")) {
            assertRefused(csv(text), "a.csv, row 1", "header = true", "header = false");
            assertThat(Sources.rows(csv(CSV.withHeader(true)))).hasSize(2);
            assertThat(Sources.rows(csv(CSV.withHeader(false)))).hasSize(3);
        }
    }

    @Test
    void quotedNumbersBelowABareNameAreNumbers() throws Exception {
        assertRead(csv("\"id\",amount\n\"10\",\"9.5\"\n"), "id BIGINT, amount DOUBLE", "10|9.5");
        assertRead(
                csv("id,\"name\",amount\n1,\"a\",\"1,200.50\"\n"),
                "id BIGINT, name VARCHAR, amount DOUBLE",
                "1|a|1200.5");
    }

    @Test
    void theQuotesOfOtherProgramsAreNotTakenForTypes() throws Exception {
        assertRead(csv("\"a, b\",\"n #\"\n\"23,634.50\",1\n"), "a, b DOUBLE, n # BIGINT", "23634.5|1");
        assertRead(csv("\"day\",2023\n\"2024-01-02\",6\n"), "day DATE, 2023 BIGINT", "2024-01-02|6");
        assertRead(csv("\"2024-01-10\",1\n"), "column0 DATE, column1 BIGINT", "2024-01-10|1");
        assertRefused(csv("\"k\",2022,2023\n\"a\",5,6\n\"Total\",5,6\n"), "skip_footer = 1");
    }

    @Test
    void aQuotedNumberInTheOnlyRowIsAValue() throws Exception {
        assertRead(csv("\"12\",5\n"), "column0 BIGINT, column1 BIGINT", "12|5");
        assertRead(csv("\"12\",5\n\n"), "column0 BIGINT, column1 BIGINT", "12|5");
        assertRead(csv("\"12\"\n"), "column0 BIGINT", "12");
    }

    @Test
    void theFirstRowIsJudgedByAllRowsBelowIt() throws Exception {
        assertThat(Sources.rows(csv("0,1\n0.1,0.9048\n0.2,0.8187\n0.3,0.7408\n")))
                .hasSize(4);
        assertThat(Sources.rows(csv("Country,2022,2023\nA,2000,1950\nB,7,9\nC,8,10\n")))
                .hasSize(3);
        assertThat(Sources.rows(csv("# Units,Product\nTBD,tea\n2,jam\n3,egg\n")))
                .hasSize(3);
    }

    @Test
    void aNoteDoesNotHideTheTotalsAboveIt() throws Exception {
        assertRefused(csv("k,n\na,5\nTotal,5\nExported today,\n"), "row 3", "skip_footer = 2");
    }

    @Test
    void addressesAndListsAreNoNumbers() throws Exception {
        assertRead(csv("ip;x\n192.168.100.101;0,5\n"), "ip VARCHAR, x DOUBLE", "192.168.100.101|0.5");
        assertRead(csv("version,x\n1.100.200,0.5\n"), "version VARCHAR, x DOUBLE", "1.100.200|0.5");
        assertRead(csv("n\n1.200.000.000\n"), "n BIGINT", "1200000000");
        assertRefused(csv("k,items\na,\"101,205\"\nb,\"101,205,310\"\n"), "'101,205' is ambiguous", "types");
        assertRead(csv(CSV.withThousands(',')), "k VARCHAR, items BIGINT", "a|101205", "b|101205310");
        assertRefused(
                csv("genres\nAction|Kids|War\nDrama|Crime|War\nKids|Drama|Crime\n"), "one column of lists", "delim");
    }

    @Test
    void titlesAreLeftOutWithoutAHeaderToo() throws Exception {
        for (String title : List.of("# sensor 7\n", "Sensor 7,,\n,,\n")) {
            assertThat(Sources.rows(Sources.list(csv(title + "n,1.5,3\ns,2.5,4\n"), 7)))
                    .containsExactly("n|1.5|3", "s|2.5|4");
        }
    }

    @Test
    void commentsAreLeftOutAboveTheTableAndNamedInsideIt() throws Exception {
        for (String comments : List.of("# by x, version 2\n# more\n", "# by x, version 2\n", "# a, b, c\n")) {
            assertRead(csv(comments + "a,b\n1,2\n3,4\n"), "a BIGINT, b BIGINT", "1|2", "3|4");
        }
        assertRefused(csv("a,b\n1,2\n# pause\n3,4\n"), "row 3", "comment = '#'");
    }

    @Test
    void numbersInAColumnThatBeginsEmptyAreNeverText() throws Exception {
        assertThat(Sources.facts(csv("k,v\n" + "1,\n".repeat(25_000) + "2,9.5\n"))
                        .columns())
                .hasToString("[k BIGINT, v DOUBLE]");
        assertRefused(csv("k,v\n1,\n2,9.5\n", CSV.withSampleSize(1)), "row 3, column 'v'", "types = {'v': 'DOUBLE'}");
        assertRead(csv("k,v\n1,\n2,9\n3,x\n", CSV.withSampleSize(1)), "k BIGINT, v VARCHAR", "1|null", "2|9", "3|x");
        Files.delete(folder.resolve("a.csv"));
        assertThat(Sources.facts(json("{\"v\":null}\n".repeat(25_000) + "{\"v\":9.5}"))
                        .columns())
                .hasToString("[v DOUBLE]");
        assertRefused(json("{\"v\":null}\n{\"v\":9.5}", JSON.withSampleSize(1)), "row 2, column 'v'", "types");
    }

    @Test
    void notANumberAndRoundingAreReported() throws Exception {
        assertGuessed(csv("k,v\n1,NaN\n2,3.5\n"), "'NaN'", "row 2", "nullstr");
        assertRead(csv(CSV.withNullstr("NaN")), "k BIGINT, v DOUBLE", "1|null", "2|3.5");
        assertGuessed(csv("v\n123456789012.123456\n"), "rounds", "DECIMAL");
    }

    @Test
    void quotesThatWouldSwallowRowsAreAskedAbout() throws Exception {
        for (String delimiter : List.of(",", "\t")) {
            assertRefused(
                    csv("id,title,n\n1,\"Open,5\n2,Plain,6\n3,12\",7\n4,Last,8\n".replace(",", delimiter)),
                    "row 2",
                    "quote = ''",
                    "strict_mode");
            assertThat(Sources.rows(csv(CSV.withQuote("")))).hasSize(4);
            assertThat(Sources.rows(csv(CSV.with("strict_mode", true)))).hasSize(2);
        }
        assertThat(Sources.rows(csv("id,text\n1,\"Steps:\n1, open the door\"\n2,x\n")))
                .hasSize(2);
        assertThat(Sources.rows(csv("id,note\n1,\"one\ntwo, three\"\n"))).hasSize(1);
    }

    @Test
    void theRowNamesOfRAreAColumn() throws Exception {
        String quoted = "\"a\" \"b\"\n\"x\" 1 2\n\"y\" 3 4\n";
        for (String text : List.of("a\tb\nx\t1\t2\ny\t3\t4\n", quoted, quoted.replace(' ', ','))) {
            assertRead(csv(text), "column0 VARCHAR, a BIGINT, b BIGINT", "x|1|2", "y|3|4");
        }
        assertRefused(csv("name,price\ntea,1,5\njam,2,5\n"), "extra cell after the columns");
    }

    @Test
    void aDelimiterMayHaveSeveralCharacters() throws Exception {
        for (String delimiter : List.of("::", " | ", "§", "  ")) {
            String text = ("a,b,c\n" + "\"x,\ny\",p:q,1\n".repeat(3_000)).replace(",", delimiter);
            assertThat(Sources.rows(Sources.list(csv(text, CSV.withDelim(delimiter)), 20_000)))
                    .hasSize(3_000)
                    .containsOnly("x" + delimiter + "\ny|p:q|1");
        }
    }

    @Test
    void partsThatBeginWithDifferentWordsAskForTheHeader() throws Exception {
        write("part-0.csv", "tea,Bonn\njam,Ulm\n");
        write("part-1.csv", "oil,Kiel\nrye,Ulm\n");
        assertRefused(csv(CSV), "header = false");
        assertRefused(csv(CSV.withUnionByName(true)), "header = false");
        assertThat(Sources.rows(csv(CSV.withHeader(false)))).hasSize(4);
    }

    @Test
    void aDateThatTheSampleLeavesOpenAsksForTheOrderAndIsNotSkipped() throws Exception {
        assertRefused(csv("day\n01/01/2024\n01/02/2024\n", CSV.withSampleSize(1)), "row 3", "ambiguous", "date_order");
        assertRefused(csv(CSV.withSampleSize(1).withIgnoreErrors(true)), "row 3", "ambiguous", "date_order");
    }
}
