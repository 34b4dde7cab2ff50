package io.akkord.legacy.value;

import static java.util.Map.entry;

import io.akkord.execution.value.OldValues;
import io.akkord.legacy.text.GuessedText;
import io.akkord.table.format.Option;
import io.akkord.table.internal.source.GivenOptions;
import io.akkord.table.internal.source.cell.CellFormat;
import io.akkord.table.internal.source.csv.CsvFormat;
import io.akkord.table.internal.source.csv.CsvSettings;
import io.akkord.table.internal.source.csv.CsvSource;
import io.akkord.table.internal.source.json.JsonFormat;
import io.akkord.table.internal.source.json.JsonSettings;
import io.akkord.table.internal.source.json.Shape;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The changes of the records of tables. The releases kept some options in records beside the sources and formats. */
final class TableRecords {

    private static final String SOURCE = "io.akkord.table.source.";
    private static final String CONFIGURED = SOURCE + "ConfiguredSource";
    private static final String CSV_EXTRAS = SOURCE + "csv.CsvExtras";
    private static final String CSV_READER = SOURCE + "csv.CsvReader";
    private static final String JSON_EXTRAS = SOURCE + "json.JsonExtras";
    private static final String JSON_READER = SOURCE + "json.JsonReader";

    private static final String OPTIONS = "options";
    private static final String SETTINGS = "settings";
    private static final String ENCODING = "encoding";
    private static final long USUAL_SAMPLE = 20_000;

    private static final OldRecord NO_CSV_EXTRAS = new OldRecord(
            CSV_EXTRAS,
            Map.of(
                    "delimiter",
                    "",
                    "skipsBadRows",
                    false,
                    "trustsQuotes",
                    false,
                    "notNull",
                    List.of(),
                    "hasTitles",
                    false));
    private static final OldRecord NO_JSON_EXTRAS = new OldRecord(
            JSON_EXTRAS,
            Map.of("layout", JsonSettings.Layout.AUTO, "records", Optional.empty(), "skipsBadRows", false));

    /** Stood after the shapes of the columns if other fields were passed over. */
    private static final Shape OTHER_FIELDS = new Shape("\0other fields", Shape.Kind.ANY, CellFormat.TEXT, List.of());

    /** The members of the settings of CSV that were extras. */
    private static final String[] CSV_MEMBERS = {"skipsBadRows", "trustsQuotes", "notNull", "hasTitles"};

    /** These sources had an operation of their own, which took them without options. */
    private static final RecordChange SOMETIMES_CONFIGURED = RecordChange.ofMembers(
            source -> source.with(OPTIONS, List.of()),
            source -> ListingOptions.of(source).isEmpty() ? source.without(OPTIONS) : configured(source));

    private static final RecordChange ALWAYS_CONFIGURED =
            RecordChange.ofMembers(source -> source.with(OPTIONS, List.of()), TableRecords::configured);

    private static final RecordChange WITHOUT_OPTIONS =
            RecordChange.ofMembers(source -> source, source -> configured(source, List.of()));

    static final Map<String, RecordChange> CHANGES = Map.ofEntries(
            entry(CONFIGURED, new RecordChange(TableRecords::readConfigured, present -> present)),
            entry(SOURCE + "csv.CsvSource", SOMETIMES_CONFIGURED),
            entry(SOURCE + "json.JsonSource", SOMETIMES_CONFIGURED),
            entry(SOURCE + "parquet.ParquetSource", SOMETIMES_CONFIGURED),
            entry("io.akkord.table.internal.avro.AvroSource", ALWAYS_CONFIGURED),
            entry("io.akkord.table.internal.excel.ExcelSource", ALWAYS_CONFIGURED),
            entry(SOURCE + "parquet.FooterSource", WITHOUT_OPTIONS),
            entry(SOURCE + "sql.GlobSource", WITHOUT_OPTIONS),
            entry(
                    SOURCE + "file.FileSet",
                    RecordChange.ofMembers(
                            files -> files.with("skipsHiddenData", true), files -> files.without("skipsHiddenData"))),
            entry(
                    SOURCE + "text.TextSettings",
                    RecordChange.ofMembers(TableRecords::readText, TableRecords::writeText)),
            entry(
                    SOURCE + "text.TextPartition",
                    RecordChange.ofMembers(TableRecords::readEncoding, TableRecords::writeEncoding)),
            // What these two leave out is written by the source or the format around them.
            entry(
                    SOURCE + "csv.Dialect",
                    RecordChange.ofMembers(dialect -> dialect, dialect -> dialect.without("longSeparator"))),
            entry(
                    SOURCE + "csv.CsvSettings",
                    RecordChange.ofMembers(
                            settings -> settings.with("notNull", List.of())
                                    .with("trimsText", true)
                                    .with("skipsRowsOfNulls", true),
                            settings -> settings.without(CSV_MEMBERS).without("trimsText", "skipsRowsOfNulls"))),
            entry(SOURCE + "csv.CsvFormat", RecordChange.ofMembers(format -> format, TableRecords::writeCsv)),
            entry(CSV_READER, new RecordChange(TableRecords::readCsv, present -> present)),
            entry(CSV_EXTRAS, RecordChange.MERGED),
            entry(
                    SOURCE + "json.JsonFormat",
                    new RecordChange((format, _) -> readJsonFormat(format), TableRecords::writeJson)),
            entry(JSON_READER, new RecordChange((reader, _) -> readJson(reader), present -> present)),
            entry(JSON_EXTRAS, RecordChange.MERGED),
            entry(
                    "io.akkord.table.stage.Input",
                    RecordChange.ofMembers(PlanRecords::readInput, PlanRecords::writeInput)),
            entry(
                    "io.akkord.table.plan.Planner$Request",
                    RecordChange.ofMembers(
                            request -> request.with("seeds", Map.of()),
                            request -> request.without("ordersAllRows", "seeds"))),
            entry("io.akkord.table.stage.Plan", RecordChange.ofMembers(PlanRecords::readPlan, PlanRecords::writePlan)),
            entry(
                    "io.akkord.table.plan.Definition$EachPartition",
                    RecordChange.ofMembers(PlanRecords::readLayout, PlanRecords::writeLayout)));

    private TableRecords() {}

    private static Object readConfigured(OldRecord configured, OldValues.Records records) {
        List<Option> options = configured.get(OPTIONS);
        Record stored = configured.get("source");
        OldRecord source = OldRecord.of(stored);
        if (stored instanceof CsvSource csv) {
            OldRecord extras = extrasOf(CsvSettings.of(GivenOptions.of(options), 0));
            source = source.with(SETTINGS, withExtras(csv.settings(), extras, records));
        }
        return options.isEmpty() ? stored : source.with(OPTIONS, options).make(records);
    }

    private static OldRecord configured(OldRecord source) {
        return configured(source.without(OPTIONS), ListingOptions.of(source));
    }

    private static OldRecord configured(OldRecord source, List<Option> options) {
        return new OldRecord(CONFIGURED, Map.of("source", source, OPTIONS, options));
    }

    /** The number of rows of the usual sample stood for that sample, unless a second member repeated it. */
    private static OldRecord readText(OldRecord settings) {
        long rows = settings.get("sampleRows");
        return readEncoding(settings)
                .with("sampleRows", rows == USUAL_SAMPLE ? settings.get("explicitSampleRows") : Optional.of(rows))
                .without("explicitSampleRows");
    }

    private static OldRecord writeText(OldRecord settings) {
        Optional<Long> rows = settings.get("sampleRows");
        return writeEncoding(settings)
                .with("sampleRows", rows.orElse(USUAL_SAMPLE))
                .with("explicitSampleRows", rows.filter(given -> given == USUAL_SAMPLE));
    }

    /** Without an encoding, that of each file was guessed. */
    private static OldRecord readEncoding(OldRecord text) {
        String encoding = text.get(ENCODING);
        return text.with(ENCODING, Optional.of(encoding.isEmpty() ? GuessedText.NAME : encoding));
    }

    private static OldRecord writeEncoding(OldRecord text) {
        return text.with(ENCODING, GuessedText.unlessGuessed(text.get(ENCODING)).orElse(""));
    }

    private static Object readCsv(OldRecord reader, OldValues.Records records) {
        CsvFormat format = reader.get("format");
        return OldRecord.of(format)
                .with(SETTINGS, withExtras(format.settings(), reader.get("extras"), records))
                .with(
                        "namesInFiles",
                        Optional.<List<String>>of(reader.get("names")).filter(names -> !names.isEmpty()))
                .make(records);
    }

    private static OldRecord writeCsv(OldRecord present) {
        OldRecord format = present.without("namesInFiles");
        OldRecord extras = extrasOf(present.get(SETTINGS));
        Optional<List<String>> names = present.get("namesInFiles");
        return extras.equals(NO_CSV_EXTRAS) && names.isEmpty()
                ? format
                : new OldRecord(
                        CSV_READER, Map.of("format", format, "extras", extras, "names", names.orElse(List.of())));
    }

    private static OldRecord extrasOf(CsvSettings settings) {
        return NO_CSV_EXTRAS
                .with(OldRecord.of(settings), CSV_MEMBERS)
                .with("delimiter", settings.dialect().longSeparator().orElse(""));
    }

    private static Object withExtras(CsvSettings settings, OldRecord extras, OldValues.Records records) {
        Optional<String> separator =
                Optional.<String>of(extras.get("delimiter")).filter(given -> !given.isEmpty());
        return OldRecord.of(settings)
                .with(extras, CSV_MEMBERS)
                .with(
                        "dialect",
                        OldRecord.of(settings.dialect())
                                .with("longSeparator", separator)
                                .make(records))
                .make(records);
    }

    private static JsonFormat readJsonFormat(OldRecord format) {
        List<Shape> shapes = format.get("shapes");
        return new JsonFormat(
                jsonSettings(NO_JSON_EXTRAS, format.get("maxRowBytes")),
                shapes.stream().filter(shape -> !shape.equals(OTHER_FIELDS)).toList(),
                shapes.contains(OTHER_FIELDS));
    }

    private static JsonFormat readJson(OldRecord reader) {
        JsonFormat format = reader.get("format");
        return new JsonFormat(
                jsonSettings(reader.get("extras"), format.settings().maxRowBytes()),
                format.shapes(),
                format.allowsOtherFields());
    }

    private static JsonSettings jsonSettings(OldRecord extras, int maxRowBytes) {
        return new JsonSettings(extras.get("layout"), extras.get("records"), extras.get("skipsBadRows"), maxRowBytes);
    }

    private static OldRecord writeJson(OldRecord present) {
        JsonSettings settings = present.get(SETTINGS);
        List<Shape> shapes = new ArrayList<>(present.<List<Shape>>get("shapes"));
        if (present.<Boolean>get("allowsOtherFields")) {
            shapes.add(OTHER_FIELDS);
        }
        OldRecord format = present.without(SETTINGS, "allowsOtherFields")
                .with("shapes", List.copyOf(shapes))
                .with("maxRowBytes", settings.maxRowBytes());
        OldRecord extras = new OldRecord(
                JSON_EXTRAS, OldRecord.of(settings).without("maxRowBytes").members());
        return extras.equals(NO_JSON_EXTRAS)
                ? format
                : new OldRecord(JSON_READER, Map.of("format", format, "extras", extras));
    }
}
