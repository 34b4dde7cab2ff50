package io.akkord.table;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Writes small workbooks by hand, so that tests can have cells that no library would write. */
final class Workbooks {

    /** The styles of {@link #styled}, from 1 on. */
    private static final List<String> FORMATS =
            List.of("dd/mm/yyyy", "h:mm AM/PM", "[h]:mm", "[Red]0.0 &quot;days&quot;", "yyyy-mm-dd hh:00");

    private Workbooks() {}

    static String styled(int style, Object number) {
        return "<c s='" + style + "'><v>" + number + "</v></c>";
    }

    /** The parts of a workbook with a hidden sheet and the sheet Data. Bars separate cells, which are numbers, texts or XML. */
    static Map<String, String> parts(String... rows) {
        Map<String, String> parts = new TreeMap<>();
        parts.put(
                "_rels/.rels",
                "<Relationships><Relationship Id='w' Type='/officeDocument' Target='xl/workbook.xml'/></Relationships>");
        parts.put(
                "xl/workbook.xml",
                "<workbook xmlns:r='r'><sheets><sheet name='Old' state='hidden' r:id='a'/><sheet name='Data' r:id='b'/></sheets></workbook>");
        parts.put("xl/_rels/workbook.xml.rels", """
                <Relationships>
                  <Relationship Id='a' Type='/worksheet' Target='old.xml'/>
                  <Relationship Id='b' Type='/worksheet' Target='/xl/data.xml'/>
                  <Relationship Id='c' Type='/styles' Target='styles.xml'/>
                  <Relationship Id='d' Type='/sharedStrings' Target='strings.xml'/>
                </Relationships>""");
        StringBuilder formats = new StringBuilder();
        StringBuilder styles = new StringBuilder("<xf numFmtId='0'/>");
        for (int i = 0; i < FORMATS.size(); i++) {
            formats.append("<numFmt numFmtId='20" + i + "' formatCode='" + FORMATS.get(i) + "'/>");
            styles.append("<xf numFmtId='20" + i + "'/>");
        }
        parts.put(
                "xl/styles.xml",
                "<styleSheet><numFmts>" + formats + "</numFmts><cellXfs>" + styles + "</cellXfs></styleSheet>");
        parts.put("xl/old.xml", sheet("old", "7"));
        parts.put("xl/data.xml", sheet(rows));
        return parts;
    }

    static String write(Path file, Map<String, String> parts) throws IOException {
        Files.createDirectories(file.getParent());
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(file))) {
            for (Map.Entry<String, String> part : parts.entrySet()) {
                zip.putNextEntry(new ZipEntry(part.getKey()));
                zip.write(part.getValue().getBytes(UTF_8));
            }
        }
        return file.toString();
    }

    private static String sheet(String... rows) {
        return Stream.of(rows)
                .map(row -> Stream.of(row.split("\\|"))
                        .map(Workbooks::cell)
                        .collect(Collectors.joining("", "<row>", "</row>")))
                .collect(Collectors.joining("", "<worksheet><sheetData>", "</sheetData></worksheet>"));
    }

    private static String cell(String value) {
        if (value.startsWith("<")) {
            return value;
        }
        if (value.startsWith("#")) {
            return "<c t='e'><f>A1/0</f><v>" + value + "</v></c>";
        }
        return value.matches("[\\d.]*") ? styled(0, value) : "<c t='inlineStr'><is><t>" + value + "</t></is></c>";
    }
}
