package io.akkord.table;

import static io.akkord.table.Workbooks.styled;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.storage.internal.testkit.PythonScript;
import io.akkord.table.format.ExcelOptions;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ExcelTablesTest extends WithTables {

    private static final ExcelOptions EXCEL = ExcelOptions.DEFAULT;

    @TempDir
    Path folder;

    private String book(String... rows) throws IOException {
        return book(Workbooks.parts(rows));
    }

    private String book(Map<String, String> parts) throws IOException {
        return Workbooks.write(folder.resolve(UUID.randomUUID() + ".xlsx"), parts);
    }

    private void assertUnread(String file, String... words) {
        assertRefused(() -> tables.excel(file).rows(), words);
    }

    @Test
    void randomWorkbooksOfOpenpyxlAreReadAsPandasReadsThem() throws Exception {
        long seed = 7919;
        new PythonScript("AKKORD_PYTHON", Assumptions::abort).run("workbooks.py", folder, seed);

        for (String name : List.of("1900", "1904", "iso")) {
            Table sheet = tables.sql("from '" + folder.resolve(name) + ".xlsx'");
            assertThat(sheet.schema())
                    .hasToString(
                            "[id BIGINT, whole BIGINT, real DOUBLE, text VARCHAR, flag BOOLEAN, day DATE, moment TIMESTAMP, clock TIME]");
            assertThat(lines(sheet))
                    .as("%s, seed %s", name, seed)
                    .isEqualTo(lines(tables.sql("select * replace (whole::bigint as whole, day::date as day) from '"
                            + folder.resolve(name) + ".parquet'")));
        }
    }

    @Test
    void theFormatOfACellSaysWhatItsNumberMeans() throws IOException {
        Table sheet = tables.excel(book(
                "day|clock|took|plain",
                String.join("|", styled(1, 59), styled(2, 0.75), styled(3, 1.5), styled(4, "0.10000000000000001")),
                styled(1, 61)));

        assertThat(sheet.schema()).hasToString("[day DATE, clock TIME, took INTERVAL, plain DOUBLE]");
        assertThat(lines(tables.sql("select concat_ws(' ', *columns(*)) from {0}", sheet)))
                .containsExactly("1900-02-28 18:00:00 36:00:00 0.1", "1900-03-01");
        assertThat(tables.excel(book("at", styled(5, 45292.5))).schema()).hasToString("[at TIMESTAMP]");
        assertUnread(book("day", styled(1, 60)), "invalid date", "A2");
    }

    @Test
    void aSheetAndARangeAreChosenByOptions() throws IOException {
        String file = book("x|a|b", "y|1|2", "z|3|4");

        assertThat(tables.excel(file).guesses())
                .anyMatch(guess -> guess.contains("sheet 'Data' is read of ['Old', 'Data']"));
        assertThat(lines(tables.excel(file, EXCEL.withSheet("old")))).containsExactly("7");
        assertThat(lines(tables.sql("from read_xlsx('" + file + "', range = 'B1:C2')")))
                .containsExactly("1 2");
        assertThat(lines(tables.excel(file, EXCEL.withRange("c3:z").withHeader(false))))
                .containsExactly("4");
        assertRefused(() -> tables.excel(file, EXCEL.withSheet("New")).rows(), "no sheet 'New'", "'Data'");
        assertRefused(() -> tables.excel(file, EXCEL.withRange("C3:A1")), "range");
    }

    @Test
    void titlesAndEmptyRowsAreLeftOutWithAGuess() throws IOException {
        Table sheet = tables.excel(book("Sales", "", "city|2023|2024", "Ulm|1|2", "", "Bonn|3|4"));

        assertThat(lines(sheet)).containsExactly("Ulm 1 2", "Bonn 3 4");
        assertThat(sheet.guesses().toString()).contains("titles above", "empty rows");
    }

    @Test
    void aDoubtAboutTheHeaderOrTheEndIsAQuestion() throws IOException {
        String totals = book("city|n", "Ulm|1", "Total|1");
        String notes = book("city|n", "Ulm|1", "", "Source: us");

        assertUnread(book("country|2023", "Peru|5", "Chad|7"), "row 1", "header = true");
        assertUnread(book("Staff", "name|city", "Ada|Ulm"), "title");
        assertUnread(book("Ann|-|3", "Bob|4|5"), "row 1", "header = false");
        assertUnread(book("city|n", "Ulm|1", "Total|1", "Exported today"), "row 3", "skip_footer = 2");
        assertThat(tables.excel(book("name|qty", "tea|none|call Bob|urgent", "jam|1", "rum|2"))
                        .count())
                .isEqualTo(3);
        assertUnread(book("Cover page"), "no rows of data", "set sheet");
        assertUnread(totals, "row 3", "skip_footer");
        assertUnread(notes, "row 4", "stop_at_empty");
        assertThat(lines(tables.excel(totals, EXCEL.withSkipFooter(1)))).containsExactly("Ulm 1");
        assertThat(lines(tables.excel(notes, EXCEL.withStopAtEmpty(true)))).containsExactly("Ulm 1");
        assertThat(lines(tables.excel(book("1|a", "2|b")))).containsExactly("1 a", "2 b");
    }

    @Test
    void aSecondTableBelowAnEmptyRowIsNotReadAsRowsOfTheFirst() throws IOException {
        String toTheRight = book("kind|notes|cost", "tea|slow|5-7", "", "", "||item|speed|price", "||tea|slow|5");
        String withYears = book("kind|n", "tea|1", "", "||2023|2024", "||5|7");
        String inTheSameColumns = book("kind|cost", "tea|low", "", "item|price", "tea|5");

        assertUnread(toTheRight, "row 5", "another table", "stop_at_empty");
        assertUnread(withYears, "row 4", "another table");
        assertUnread(inTheSameColumns, "row 4", "another table");
        assertThat(lines(tables.excel(toTheRight, EXCEL.withStopAtEmpty(true)))).containsExactly("tea slow 5-7");
        assertThat(tables.excel(book("kind|n", "tea|1", "", "jam|2|call Bob", "rum|3"))
                        .count())
                .isEqualTo(3);
    }

    @Test
    void formulasGiveTheirSavedResultsAndErrorsAreNamed() throws IOException {
        String file = book(
                "id|n", "1|<c><f>1+1</f><v>2</v></c>", "2|#N/A", "3|<c t='str'><f>T(1)</f><v></v></c>", "4|#DIV/0!");
        Table lenient = tables.excel(file, EXCEL.withIgnoreErrors(true));

        assertUnread(file, "column 'n'", "'#DIV/0!' in cell B5", "ignore_errors");
        assertUnread(book("n", "<c><f>1+1</f><v></v></c>"), "'=1+1' in cell A2", "without its result");
        assertThat(lines(tables.excel(file).select("id"))).hasSize(4);
        assertThat(lines(tables.sql("select count(n), sum(n) from {0}", lenient)))
                .containsExactly("1 2");
        assertThat(lenient.guesses().toString()).contains("1 cells with errors", "#N/A");
        assertThat(lines(tables.excel(file, EXCEL.withAllVarchar(true)))).endsWith("4 #DIV/0!");
    }

    @Test
    void aColumnThatMixesKindsIsTextUnlessItsTypeIsGiven() throws IOException {
        String file = book("n", "1.5", " 2");

        assertThat(tables.excel(file).guesses().toString()).contains("column 'n' is text", "A3");
        assertThat(lines(tables.excel(file, EXCEL.withTypes(Map.of("n", "DECIMAL(4,2)")))))
                .containsExactly("1.50", "2.00");
        assertRefused(
                () -> tables.excel(file, EXCEL.withTypes(Map.of("n", "BIGINT"))).rows(),
                "'1.5' in cell A2 is not a valid BIGINT");
    }

    @Test
    void theNotationOfValuesThatAreStoredAsTextMustBeGiven() throws IOException {
        String file = book("n|day", "1,234|01/02/2024", "0.5|" + styled(1, 61));
        ExcelOptions typed = EXCEL.withTypes(Map.of("n", "DOUBLE", "day", "DATE"));

        assertRefused(() -> tables.excel(file, typed).rows(), "'1,234' in cell A2", "decimal_separator");
        assertThat(lines(tables.excel(file, typed.with("decimal_separator", ",").with("date_order", "dmy"))))
                .containsExactly("1.234 2024-02-01", "0.5 1900-03-01");
    }

    @Test
    void ignoredCellsAreCountedAndADoubtfulNotationIsNeverIgnored() throws IOException {
        String file = book("n", " 1.5", "2.5", "oops", " 7");
        ExcelOptions lenient = EXCEL.withTypes(Map.of("n", "DOUBLE")).withIgnoreErrors(true);
        assertRefused(() -> tables.excel(file, lenient).rows(), "cell A2", "decimal_separator");

        Table sheet = tables.excel(file, lenient.with("decimal_separator", "."));
        assertThat(lines(sheet.agg(Exprs.sum("n")))).containsExactly("11.0");
        assertThat(sheet.guesses().toString()).contains("1 cells", "'oops' in cell A4", "row 1 names the columns");
    }

    @Test
    void sharedStringsAreFoundBeyondThoseInTheHeap() throws IOException {
        Map<String, String> parts = Workbooks.parts("text", "<c t='s'><v>5000</v></c>", "<c t='s'><v>0</v></c>");
        parts.put(
                "xl/strings.xml",
                "<sst><si><t>first_x005F_x000D_</t></si>" + ("<si><t>" + "x".repeat(1000) + "</t></si>").repeat(4999)
                        + "<si><r><t>Łó</t></r><r><t>dź_x000D_</t></r><rPh><t>wooch</t></rPh></si></sst>");

        assertThat(tables.excel(book(parts)).toBag(String.class).toList()).containsExactly("Łódź\r", "first_x000D_");
        assertUnread(book("text", "<c t='s'><v>2000000000</v></c>"), "missing string");
    }

    @Test
    void workbooksOfAFolderAreMatchedByTheirNames() throws IOException {
        Workbooks.write(folder.resolve("year=2023/a.xlsx"), Workbooks.parts("city|n", "Ulm|1"));
        Workbooks.write(folder.resolve("year=2024/a.xlsx"), Workbooks.parts("N|city", "2.5|Bonn"));

        assertThat(lines(tables.sql("from '" + folder + "'"))).containsExactly("Ulm 1.0 2023", "Bonn 2.5 2024");
        assertThat(lines(tables.sql("select city from '" + folder + "' where year = 2024")))
                .containsExactly("Bonn");
    }

    @Test
    void aWorkbookThatUnpacksToMoreThanTheLimitOrThanItDeclaresIsRefused() throws IOException {
        String file = book("n", "1");
        assertRefused(() -> tables.excel(file, EXCEL.withMaxUnpackedSize(100)).rows(), "max_unpacked_size");

        for (int declared : List.of(10, 2_000_000_000)) {
            byte[] bytes = Files.readAllBytes(Path.of(file));
            // In the archive's directory, the size stands 22 bytes before the name.
            ByteBuffer.wrap(bytes)
                    .order(ByteOrder.LITTLE_ENDIAN)
                    .putInt(new String(bytes, ISO_8859_1).lastIndexOf("xl/data.xml") - 22, declared);
            assertUnread(Files.write(folder.resolve(declared + ".xlsx"), bytes).toString(), "unpacks to");
        }
    }

    @Test
    void entitiesAreNotExpanded() throws IOException {
        Map<String, String> parts = Workbooks.parts("n", "&e;");
        parts.compute("xl/data.xml", (name, xml) -> "<!DOCTYPE worksheet [<!ENTITY e 'x'>]>" + xml);

        assertUnread(book(parts), "damaged", "entity");
    }

    @Test
    void otherSpreadsheetsAreRefusedByTheirCause() throws IOException {
        String compound = "\u00d0\u00cf\u0011\u00e0\u00a1\u00b1\u001a\u00e1";

        assertUnread(
                Files.writeString(folder.resolve("a.xls"), compound, ISO_8859_1).toString(), "old format .xls");
        assertUnread(
                Files.writeString(folder.resolve("b.xlsx"), compound + "EncryptedPackage".replace("", "\0"), ISO_8859_1)
                        .toString(),
                "is an encrypted workbook");
        assertUnread(book(Map.of("mimetype", "application/vnd.oasis.opendocument.spreadsheet")), ".ods");
        assertUnread(Files.writeString(folder.resolve("c.xlsx"), "a,b\n").toString(), "read_csv");
    }

    @Test
    void aResultThatMayBeAPlaceholderIsReported() throws IOException {
        Map<String, String> parts = Workbooks.parts("n", "<c><f>1+1</f><v>0</v></c>");
        assertThat(tables.excel(book(parts)).guesses().toString()).doesNotContain("placeholder");

        parts.compute(
                "xl/workbook.xml", (name, xml) -> xml.replace("</sheets>", "</sheets><calcPr fullCalcOnLoad='1'/>"));
        assertThat(tables.excel(book(parts)).guesses().toString()).contains("placeholder");
    }
}
