package io.akkord.table.internal.excel;

import io.akkord.api.internal.UnicodeText;
import io.akkord.storage.StoredFile;
import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.internal.source.file.ColumnNames;
import io.akkord.table.internal.source.file.FileSet;
import io.akkord.table.schema.TableException;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.ZipException;
import javax.xml.stream.XMLStreamException;
import org.jspecify.annotations.Nullable;

/** An open workbook: its worksheets, and the strings and styles to which their cells refer. */
final class Workbook {

    /** For the parts whose content is kept in the heap. */
    private static final long MAX_INDEX_BYTES = 32 << 20;

    interface Reading<T> {
        T from(Workbook workbook) throws IOException, XMLStreamException;
    }

    record Sheet(String name, String part, boolean isVisible) {}

    private record Relationship(String type, String part) {}

    private final Archive archive;
    private final List<Sheet> sheets = new ArrayList<>();
    private final SharedStrings strings = new SharedStrings();
    private final NumberStyles styles;
    private boolean asksForCalculation;

    /** Opens a workbook for one reading, and names the file in whatever goes wrong. */
    static <T> T read(StoredFile file, Optional<Long> maxBytes, Reading<T> reading) throws IOException, SQLException {
        try (Workspace workspace = Workspace.open();
                Archive archive = new Archive(workspace, file, maxBytes)) {
            return reading.from(new Workbook(archive, workspace));
        } catch (BadWorkbook e) {
            throw new TableException(FileSet.shown(file) + ": " + e.getMessage());
        } catch (XMLStreamException | ZipException | IllegalArgumentException e) {
            String symptom =
                    UnicodeText.truncate(String.valueOf(e.getMessage()), 200).replaceAll("[\\s\\p{Cc}]+", " ");
            throw new TableException(
                    FileSet.shown(file) + ": " + BadWorkbook.damaged(symptom).getMessage(), e);
        } catch (NoClassDefFoundError e) {
            throw new TableException(
                    "To read Excel workbooks, workers need the dependency com.fasterxml.woodstox:woodstox-core", e);
        }
    }

    private Workbook(Archive archive, Workspace workspace) throws IOException, XMLStreamException {
        this.archive = archive;
        String main = find("officeDocument", relationships("")).orElse("xl/workbook.xml");
        if (main.endsWith(".bin")) {
            throw new BadWorkbook("it is a binary workbook (.xlsb), which is not supported; save it as .xlsx");
        }
        Map<String, Relationship> related = relationships(main);
        boolean is1904 = false;
        for (XmlPart xml = archive.open(main, MAX_INDEX_BYTES); xml.next(); ) {
            is1904 |= xml.is("workbookPr") && xml.attribute("date1904").matches("1|true");
            asksForCalculation |=
                    xml.is("calcPr") && xml.attribute("fullCalcOnLoad").matches("1|true");
            if (xml.is("sheet")) {
                addSheet(xml, related.get(xml.attribute("id")));
            }
        }
        styles = new NumberStyles(is1904);
        Optional<String> stylePart = find("styles", related);
        if (stylePart.isPresent()) {
            styles.load(archive.open(stylePart.get(), MAX_INDEX_BYTES));
        }
        Optional<String> stringPart = find("sharedStrings", related).filter(archive::has);
        if (stringPart.isPresent()) {
            strings.load(archive.open(stringPart.get(), Integer.MAX_VALUE), workspace);
        }
    }

    /** Charts and macros have sheets too. */
    private void addSheet(XmlPart xml, @Nullable Relationship target) {
        if (target != null && target.type.endsWith("/worksheet")) {
            sheets.add(new Sheet(
                    xml.attribute("name"), target.part, xml.attribute("state").matches("|visible")));
        }
    }

    /** Programs that cannot calculate formulas say so, and some of them save 0 as every result. */
    boolean asksForCalculation() {
        return asksForCalculation;
    }

    List<String> sheetNames() {
        return sheets.stream().map(Sheet::name).toList();
    }

    /** @param name in any case; empty for the first sheet that is not hidden */
    Sheet sheet(String name) {
        return sheets.stream()
                .filter(sheet -> name.isEmpty() ? sheet.isVisible : sheet.name.equalsIgnoreCase(name))
                .findFirst()
                .orElseThrow(() -> sheets.isEmpty()
                        ? BadWorkbook.damaged("it has no worksheet")
                        : new BadWorkbook("it has no sheet " + ColumnNames.quoted(name) + "; set sheet to one of "
                                + ColumnNames.shown(sheetNames())));
    }

    SheetRows rows(Sheet sheet, CellRange range) throws IOException, XMLStreamException {
        return new SheetRows(archive.open(sheet.part, Long.MAX_VALUE), range, strings, styles);
    }

    /** By their ids. The part with the empty name is the package itself. */
    private Map<String, Relationship> relationships(String part) throws IOException, XMLStreamException {
        String folder = part.substring(0, part.lastIndexOf('/') + 1);
        Map<String, Relationship> all = new LinkedHashMap<>();
        for (XmlPart xml = archive.open(folder + "_rels/" + part.substring(folder.length()) + ".rels", MAX_INDEX_BYTES);
                xml.next(); ) {
            String target = xml.attribute("Target");
            String path = target.startsWith("/") || target.startsWith("../")
                    ? target.substring(target.indexOf('/') + 1)
                    : folder + target.replaceFirst("^\\./", "");
            all.put(xml.attribute("Id"), new Relationship(xml.attribute("Type"), path));
        }
        return all;
    }

    private static Optional<String> find(String type, Map<String, Relationship> among) {
        return among.values().stream()
                .filter(each -> each.type.endsWith("/" + type))
                .map(Relationship::part)
                .findFirst();
    }
}
