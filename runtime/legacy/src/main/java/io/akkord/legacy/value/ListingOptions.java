package io.akkord.legacy.value;

import io.akkord.table.format.Option;
import io.akkord.table.internal.source.file.FileSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds the options that the releases stored beside a source, which were those that its components did not express. */
final class ListingOptions {

    private static final Set<String> OF_TEXT = Set.of(
            "allow_empty",
            "compression",
            "date_format",
            "date_order",
            "encoding",
            "file_row_number",
            "max_line_size",
            "sample_size",
            "timestamp_format",
            "types");

    /** These and the former were components or had no effect. An option that is newer is kept, so it makes another job. */
    private static final Map<String, Set<String>> OF_FORMAT = Map.of(
            "io.akkord.table.source.csv.CsvSource",
                    Set.of(
                            "all_varchar",
                            "allow_quoted_nulls",
                            "auto_detect",
                            "buffer_size",
                            "comment",
                            "decimal_separator",
                            "escape",
                            "header",
                            "keep_empty_rows",
                            "names",
                            "new_line",
                            "null_padding",
                            "nullstr",
                            "parallel",
                            "quote",
                            "skip",
                            "skip_footer",
                            "thousands",
                            "trim"),
            "io.akkord.table.source.json.JsonSource",
                    Set.of("convert_strings_to_integers", "field_appearance_threshold", "geojson"));

    private ListingOptions() {}

    /** @param source one of today that has files and options */
    static List<Option> of(OldRecord source) {
        return source.<List<Option>>get("options").stream()
                .filter(option -> wasStored(option, source))
                .toList();
    }

    private static boolean wasStored(Option option, OldRecord source) {
        String value = String.join(",", option.values());
        Set<String> ofFormat = OF_FORMAT.get(source.className());
        return switch (option.name()) {
            case "union_by_name" -> false;
            case "filename" -> !value.matches("filename|(?i)true|false|0|1");
            case "hive_partitioning" -> value.matches("(?i)true|1") && spellsKey(source.get("files"));
            case "delim" -> !value.matches("\\\\t|\\p{ASCII}?");
            default -> ofFormat == null || !(OF_TEXT.contains(option.name()) || ofFormat.contains(option.name()));
        };
    }

    private static boolean spellsKey(FileSet files) {
        return files.patterns().getFirst().replaceFirst("(?s)[^/]*[*?].*", "").contains("=");
    }
}
