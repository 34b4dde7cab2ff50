package io.akkord.table.internal.source.sql;

import com.fasterxml.jackson.databind.JsonNode;
import io.akkord.table.format.Option;
import io.akkord.table.schema.TableException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** The arguments of a call such as {@code read_csv('a.csv', delim = ';')}. */
record ReadCall(List<String> patterns, List<Option> options) {
    /** Other names that DuckDB has for the same options. */
    private static final Map<String, String> SYNONYMS = Map.ofEntries(
            Map.entry("sep", "delim"),
            Map.entry("delimiter", "delim"),
            Map.entry("separator", "delim"),
            Map.entry("dateformat", "date_format"),
            Map.entry("timestampformat", "timestamp_format"),
            Map.entry("column_types", "types"),
            Map.entry("dtypes", "types"),
            Map.entry("column_names", "names"),
            Map.entry("null", "nullstr"),
            Map.entry("maximum_sample_files", "files_to_sniff"),
            Map.entry("maximum_line_size", "max_line_size"),
            Map.entry("maximum_object_size", "max_line_size"));

    static ReadCall of(JsonNode function, FileFormat format) {
        String called = function.path("function_name").asText();
        List<String> patterns = new ArrayList<>();
        Map<String, Option> options = new TreeMap<>();
        for (JsonNode argument : function.path("arguments")) {
            JsonNode value = argument.path("expression");
            boolean isEquation = value.path("type").asText().equals("COMPARE_EQUAL");
            String name = (isEquation ? value.at("/left/column_names/0") : argument.path("name"))
                    .asText()
                    .toLowerCase(Locale.ROOT);
            List<String> values = values(isEquation ? value.path("right") : value, called);
            if (name.isEmpty() != patterns.isEmpty()) {
                throw new TableException(
                        called + " takes a pattern or a list of them, and then options as name = value");
            }
            if (name.isEmpty()) {
                patterns.addAll(values);
                continue;
            }
            String usual = SYNONYMS.getOrDefault(name, name);
            boolean isList = (isEquation ? value.path("right") : value)
                    .path("function_name")
                    .asText()
                    .equals("list_value");
            for (Option option : options(
                    usual.equals("types") && isList && format == FileFormat.CSV ? "types_by_position" : usual,
                    values,
                    format)) {
                if (options.put(option.name(), option) != null) {
                    throw new TableException(called + " is given the option " + option.name() + " twice");
                }
            }
        }
        return new ReadCall(patterns, List.copyOf(options.values()));
    }

    private static List<Option> options(String name, List<String> values, FileFormat format) {
        if (format == FileFormat.CSV && name.equals("columns")) {
            return List.of(
                    new Option("types", values),
                    new Option(
                            "names",
                            IntStream.range(0, values.size() / 2)
                                    .mapToObj(i -> values.get(2 * i))
                                    .toList()));
        }
        return List.of(new Option(name, values));
    }

    private static List<String> values(JsonNode value, String called) {
        String function = value.path("function_name").asText();
        if (!function.equals("list_value") && !function.equals("struct_pack")) {
            return List.of(constant(value, called));
        }
        List<String> values = new ArrayList<>();
        for (JsonNode element : value.path("arguments")) {
            if (function.equals("struct_pack")) {
                values.add(element.path("name").asText());
            }
            values.add(constant(element.path("expression"), called));
        }
        return values;
    }

    /** A name stands for its text, as DuckDB has it. */
    private static String constant(JsonNode value, String called) {
        JsonNode text =
                value.path("column_names").size() == 1 ? value.at("/column_names/0") : value.at("/literal/text");
        if (text.isMissingNode() || value.at("/literal/kind").asText().startsWith("NULL")) {
            throw new TableException("The arguments of " + called
                    + " must be literals: strings, numbers, true, false, or lists and structs of these");
        }
        return text.asText();
    }
}
