package io.akkord.table.internal.source;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Numbers, dates and nulls as people write them. */
class CsvValuesTest extends WithFiles {
    @Test
    void numbersAreTheSameInEachNotation() throws Exception {
        for (String cells : List.of(
                "1234567.5 -0.25",
                "1234567,5 -0,25",
                "1.234.567,5 -0,25",
                "1,234,567.5 -.25",
                "1'234'567.5 \u22120.25",
                "1\u00a0234\u00a0567,5 -0,25",
                "1.2345675E+6 -25e-2")) {
            assertRead(column(cells), "k VARCHAR, v DOUBLE", "k|1234567.5", "k|-0.25");
        }
    }

    @Test
    void datesAreTheSameInEachNotation() throws Exception {
        for (String cells : List.of(
                "2024-02-01 2024-12-31",
                "2024/2/1 2024/12/31",
                "1.2.2024 31.12.2024",
                "01/02/2024 31/12/2024",
                "2/1/2024 12/31/2024",
                "1-Feb-2024 31-DEC-2024",
                "February_1,_2024 Dec_31_2024")) {
            assertRead(column(cells), "k VARCHAR, v DATE", "k|2024-02-01", "k|2024-12-31");
        }
        assertRead(csv("d\n01.02.24\n", CSV.withDateFormat("%d.%m.%y")), "d DATE", "2024-02-01");
        assertRead(csv("d\n20240201\n", CSV.withDateFormat("%Y%m%d")), "d DATE", "2024-02-01");
    }

    @Test
    void timesKeepTheirMicrosecondsAndOffsets() throws Exception {
        assertRead(
                csv("a,b,c,d\n1/15/2024 3:04 PM,2024-01-15T10:30:00.000001+02:00,23:59:59,2024-01-15T00:00:01\n"),
                "a TIMESTAMP, b TIMESTAMP WITH TIME ZONE, c TIME, d TIMESTAMP",
                "2024-01-15 15:04:00|2024-01-15 08:30:00.000001+00|23:59:59|2024-01-15 00:00:01");
    }

    @Test
    void whatCanMeanTwoThingsIsSettledByAnotherColumnOrByTheUser() throws Exception {
        assertRefused(column("1.234 5"), "a.csv, row 2, column 'v'", "'1.234' is ambiguous", "decimal_separator");
        assertRead(csv(CSV.withDecimalSeparator(',')), "k VARCHAR, v BIGINT", "k|1234", "k|5");
        assertRead(csv(CSV.withThousands(',')), "k VARCHAR, v DOUBLE", "k|1.234", "k|5.0");
        assertRead(csv("a;b\n1.234;0,5\n"), "a BIGINT, b DOUBLE", "1234|0.5");
        assertGuessed(csv(CSV), "column 'a'", "decimal comma", "decimal_separator = '.'");
        assertRefused(column("01/02/2024"), "a.csv, row 2, column 'v'", "ambiguous", "date_order");
        assertRead(csv(CSV.withDateOrder("mdy")), "k VARCHAR, v DATE", "k|2024-01-02");
        assertRead(csv("a,b\n01/02/2024,13/02/2024\n"), "a DATE, b DATE", "2024-02-01|2024-02-13");
    }

    @Test
    void whatANumberOrADateWouldChangeStaysTextAndThatIsShown() throws Exception {
        for (String cell : List.of(
                "01234",
                "+4917012345",
                "0.1234567890123456789012345",
                "1e999",
                "12%",
                "(0.75)",
                "2023-02-29",
                "2024-01-15T24:00:00",
                "2024-01-15T10:30:00.123456789")) {
            assertRead(column(cell), "k VARCHAR, v VARCHAR", "k|" + cell);
            assertGuessed(csv(CSV), "column 'v' is text", cell, "a.csv, row 2");
        }
        assertRead(column("12345678901234567890"), "k VARCHAR, v DECIMAL(38,0)", "k|12345678901234567890");
    }

    @Test
    void keysAndAddressesAreTextWithoutAWord() throws Exception {
        assertThat(Sources.facts(column("4ca4238a0b 12_Main_Street")).guesses())
                .noneMatch(guess -> guess.contains("is text"));
    }

    @Test
    void aColumnWithoutAValueIsTextAndThatIsShown() throws Exception {
        assertGuessed(csv("a,b\n1,\n"), "['b']", "text", "sample_size");
    }

    @Test
    void wordsForNullCountOnlyAmongNumbersUnlessTheyAreGiven() throws Exception {
        assertRead(csv("land,n\nNA,NA\nDE,1\n"), "land VARCHAR, n BIGINT", "NA|null", "DE|1");
        assertGuessed(csv(CSV), "'NA' means null in column 'n'", "nullstr");
        assertRead(csv("land,n\n-,1\nDE,-\n", CSV.withNullstr("-")), "land VARCHAR, n BIGINT", "null|1", "DE|null");
    }

    @Test
    void aGivenTypeTakesWhatItHoldsExactlyAndNamesTheRest() throws Exception {
        Map<String, String> types = Map.of("A", "int", "b", "DECIMAL(4,2)", "c", "BOOLEAN");
        String columns = "a INTEGER, b DECIMAL(4,2), c BOOLEAN";

        assertRead(
                csv("a;b;c\n007;1,5;Yes\n2,0;12;0\n", CSV.withTypes(types)), columns, "7|1.50|true", "2|12.00|false");
        assertRefused(
                csv("a,b,c\n1,0.125,t\n", CSV.withTypes(types)),
                "row 2, column 'b'",
                "'0.125' is not a valid DECIMAL(4,2)");
        assertRefused(
                csv("a,b,c\n3000000000,1,t\n", CSV.withTypes(types)), "row 2, column 'a'", "is not a valid INTEGER");
        assertRefused(csv("x\n1\n", CSV.withTypes(types)), "types names 'A'", "['x']");
        assertRead(csv(CSV.withAllVarchar(true)), "x VARCHAR", "1");
    }

    @Test
    void numbersThatTurnIntoTextInRow100000AreNamedWhicheverPartitionFindsThem() throws Exception {
        TableSource source = csv("k,v\n" + "k,1\n".repeat(99_998) + "k,unknown\nk,2\n");

        assertRefused(
                source,
                150_000,
                "a.csv, row 100000, column 'v'",
                "'unknown' is not a valid BIGINT",
                "types",
                "nullstr");
        assertThat(Sources.facts(csv(CSV.withSampleSize(-1))).columns()).hasToString("[k VARCHAR, v VARCHAR]");
    }

    @Test
    void aNotationThatTheSampleHasNotShownIsNeverGuessedLater() throws Exception {
        assertRefused(csv("k;v\nk;1\nk;1.000\n", CSV.withSampleSize(1)), "row 3, column 'v'", "'1.000'");
        assertRefused(csv("k;v\nk;01/01/2024\nk;01/02/2024\n", CSV.withSampleSize(1)), "row 3, column 'v'");
        assertRefused(csv("k;v\nk;2024-01-01\nk;2024-01-01 10:00:00\n", CSV.withSampleSize(1)), "row 3, column 'v'");
    }

    /** @param cells with blanks between them, and {@code _} for a blank in one */
    private TableSource column(String cells) throws Exception {
        return csv("k;v\nk;" + cells.replace(" ", "\nk;").replace('_', ' ') + "\n");
    }
}
