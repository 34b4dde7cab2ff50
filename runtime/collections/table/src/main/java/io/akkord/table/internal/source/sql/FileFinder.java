package io.akkord.table.internal.source.sql;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.akkord.api.internal.os.LocalPath;
import io.akkord.storage.Storage;
import io.akkord.table.internal.engine.Binding;
import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.source.GivenOptions;
import io.akkord.table.internal.source.TableSource;
import io.akkord.table.internal.source.file.FileSet;
import io.akkord.table.internal.source.parquet.FooterSource;
import io.akkord.table.schema.TableException;
import java.io.IOException;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** Walks the tree of a query, and puts a table in the place of each file. Equal sources become one table. */
final class FileFinder {
    /** The parser limits the depth of a query, and each of its levels takes several of JSON. */
    static final ObjectMapper JSON = new ObjectMapper(JsonFactory.builder()
            .enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS)
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(Integer.MAX_VALUE)
                    .build())
            .build());

    private static final Pattern ABSOLUTE = Pattern.compile("/|~/|[a-zA-Z][-+.\\w]*:[/\\\\]");
    private static final Pattern WRITES = Pattern.compile("(INSERT|UPDATE|DELETE|MERGE|COPY)\\w*_NODE");

    private final SqlText text;
    private final String directory;
    private final VirtualColumns virtual;
    private final List<Binding> settings;
    private final Map<String, FileFormat> detected = new HashMap<>();
    private final Map<TableSource, String> names = new LinkedHashMap<>();

    FileFinder(SqlText text, String directory, List<String> virtualColumns, List<Binding> settings) {
        this.settings = settings;
        this.virtual = new VirtualColumns(virtualColumns, text);
        this.text = text;
        this.directory = directory;
    }

    static TableException noQuery() {
        return new TableException(
                "The text must be exactly one query, such as SELECT, FROM or WITH; statements that write"
                        + " data or change settings are not allowed");
    }

    /** @param outer the names of tables that are in scope */
    void visit(JsonNode node, List<String> outer) throws IOException, SQLException {
        JsonNode common = node.path("cte_map").path("map");
        List<String> known = common.isEmpty()
                ? outer
                : Stream.concat(
                                outer.stream(),
                                elements(common).map(table -> table.path("key").asText()))
                        .toList();
        virtual.visit(node);
        String type = node.path("type").asText();
        if (type.equals("BASE_TABLE")) {
            visitTable(node, known);
        } else if (type.equals("TABLE_FUNCTION")) {
            visitCall(node, known);
        } else if (type.equals("COLUMN_REF")) {
            visitColumn(node, known);
        } else if (WRITES.matcher(type).matches()) {
            throw noQuery();
        }
        for (JsonNode child : node) {
            if (child.isContainerNode()) {
                visit(child, known);
            }
        }
    }

    List<FileReferences.Named> tables() {
        return names.entrySet().stream()
                .map(table -> new FileReferences.Named(table.getValue(), table.getKey()))
                .toList();
    }

    private void visitTable(JsonNode table, List<String> known) throws IOException {
        if (table.hasNonNull("at_clause")) {
            throw new TableException(
                    "AT is not supported; choose a version with the options of delta_scan or iceberg_scan");
        }
        List<String> parts = parts(table);
        String name = String.join(".", parts);
        if (parts.size() > 1 && known.stream().anyMatch(name::equalsIgnoreCase)) {
            replace(table, text.find(location(table), parts, false), name, parts.getLast());
            return;
        }
        boolean isPath =
                parts.size() == 1 && (name.contains("/") || name.contains(".") || text.isText(location(table), name));
        if ((isPath || FileFormat.ofName(name).isPresent()) && known.stream().noneMatch(name::equalsIgnoreCase)) {
            String pattern = absolute(name);
            replace(
                    table,
                    text.find(location(table), parts, false),
                    formatOf(pattern).source(List.of(pattern), virtual.addTo(List.of(), table)),
                    alias(LocalPath.withSlashes(name)));
        }
    }

    /** A known table with a qualified name gets its last part as an alias, so its columns lose the other parts. */
    private void visitColumn(JsonNode column, List<String> known) {
        List<String> parts =
                elements(column.path("column_names")).map(JsonNode::asText).toList();
        for (int length = parts.size() - 1; length > 1; length--) {
            List<String> table = parts.subList(0, length);
            if (location(column) > 0 && known.stream().anyMatch(String.join(".", table)::equalsIgnoreCase)) {
                text.replace(text.find(location(column), table, false), Sql.name(table.get(length - 1)));
                return;
            }
        }
    }

    /** Detection may list a remote folder, so it is done once however often the query names the folder. */
    private FileFormat formatOf(String pattern) throws IOException {
        FileFormat format = detected.get(pattern);
        if (format == null) {
            format = FileFormat.of(pattern);
            detected.put(pattern, format);
        }
        return format;
    }

    static boolean takesFiles(String function) {
        String name = function.toLowerCase(Locale.ROOT);
        return FileFormat.ofFunction(function).isPresent()
                || name.equals("glob")
                || FooterSource.FUNCTIONS.contains(name);
    }

    private void visitCall(JsonNode table, List<String> known) throws IOException, SQLException {
        JsonNode function = table.path("function");
        String called = function.path("function_name").asText();
        String name = called.toLowerCase(Locale.ROOT);
        Optional<FileFormat> format = FileFormat.ofFunction(called);
        // A session stands in for the engine's catalog functions with tables of the same names.
        if (name.startsWith("duckdb_") && known.stream().anyMatch(name::equalsIgnoreCase)) {
            replace(table, text.find(location(table), parts(function), true), name, name);
        }
        if (!takesFiles(called)) {
            return;
        }
        if (table.path("with_ordinality").asText().equals("WITH_ORDINALITY")) {
            throw new TableException(called + " has no WITH ORDINALITY; select row_number() OVER () instead");
        }
        ConstantFolding.foldArguments(function, settings);
        ReadCall call = ReadCall.of(function, format.orElse(FileFormat.PARQUET));
        List<String> patterns = call.patterns().stream().map(this::absolute).toList();
        replace(
                table,
                text.find(location(table), parts(function), true),
                format.isPresent()
                        ? format.get().source(patterns, virtual.addTo(call.options(), table))
                        : aboutFiles(name, patterns, call),
                called);
    }

    /** The source of a function that describes files instead of reading their rows. */
    private static TableSource aboutFiles(String function, List<String> patterns, ReadCall call) {
        if (!call.options().isEmpty()) {
            throw new TableException(function + " takes a pattern or a list of them, and no options");
        }
        FileSet files = FileSet.of(patterns, GivenOptions.none());
        return function.equals("glob") ? new GlobSource(files.patterns()) : new FooterSource(function, files);
    }

    private void replace(JsonNode table, SqlText.Span span, TableSource source, String alias) {
        replace(table, span, names.computeIfAbsent(source, first -> "file#" + (names.size() + 1)), alias);
    }

    private void replace(JsonNode table, SqlText.Span span, String name, String alias) {
        boolean needsAlias = table.path("alias").asText().isEmpty() && location(table) > 0;
        text.replace(span, Sql.name(name) + (needsAlias ? " AS " + Sql.name(alias) : " "));
    }

    private String absolute(String pattern) {
        if (Storage.isUrl(pattern) && pattern.contains("?")) {
            // A bucket's URL with a signature is refused before it is taken for a pattern.
            return Storage.absolute(pattern);
        }
        return ABSOLUTE.matcher(LocalPath.withSlashes(pattern)).lookingAt() ? pattern : directory + "/" + pattern;
    }

    /** As DuckDB has it: a pattern is its own name, a file has that up to its first dot. */
    private static String alias(String path) {
        return path.matches("(?s).*[*?\\[].*") ? path : path.replaceFirst("(?s)^(?:.*/)?\\.*([^/.]+)[^/]*/*$", "$1");
    }

    private static Stream<JsonNode> elements(JsonNode array) {
        return StreamSupport.stream(array.spliterator(), false);
    }

    private static List<String> parts(JsonNode named) {
        return elements(named.at("/qualified_name/path")).map(JsonNode::asText).toList();
    }

    /** What follows DESCRIBE or TABLE has none, and can have no alias. */
    private static int location(JsonNode table) {
        JsonNode location = table.path("query_location");
        return location.canConvertToInt() ? location.asInt() : 0;
    }
}
