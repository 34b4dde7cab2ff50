package io.akkord.table.internal.delta;

import com.fasterxml.jackson.databind.JsonNode;
import io.akkord.table.internal.delta.TableDefinition.Protocol;
import io.akkord.table.internal.source.parquet.TableField;
import io.akkord.table.schema.TableException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Decides whether Akkord can keep the promises that a table demands of its writers. */
record WriterFeatures(String location, TableDefinition table) {
    private static final String LOCAL_TIMESTAMPS = "timestampNtz";

    /** A table may list these. Some of them are refused as soon as it makes use of them. */
    private static final Set<String> KNOWN = Set.of(
            "appendOnly",
            "invariants",
            "checkConstraints",
            "changeDataFeed",
            "generatedColumns",
            "columnMapping",
            "identityColumns",
            "allowColumnDefaults",
            "deletionVectors",
            LOCAL_TIMESTAMPS,
            "domainMetadata",
            "v2Checkpoint",
            "vacuumProtocolCheck",
            "inCommitTimestamp",
            "typeWidening",
            "variantType");

    /** The features that a column's metadata turns on. They hold expressions of Spark's SQL, or counters. */
    private static final Map<String, String> OF_COLUMNS = new TreeMap<>(Map.of(
            "delta.invariants", "invariants",
            "delta.generationExpression", "generatedColumns",
            "delta.identity.start", "identityColumns"));

    /** What each writer version before 7 adds to the one before it. */
    private static final Map<String, Integer> IMPLIED = Map.of(
            "appendOnly",
            2,
            "invariants",
            2,
            "checkConstraints",
            3,
            "changeDataFeed",
            4,
            "generatedColumns",
            4,
            "columnMapping",
            5,
            "identityColumns",
            6);

    /** For every commit, also one that keeps the rows. */
    void requireKnown() {
        if (table.protocol().writer() > Protocol.WRITER_WITH_FEATURES) {
            throw refusal("the writer version " + table.protocol().writer());
        }
        for (String feature : table.protocol().writerFeatures()) {
            if (!KNOWN.contains(feature.replaceFirst("-preview$", ""))) {
                throw refusal("the feature " + feature);
            }
        }
    }

    void requireDataFiles() {
        table.mapping().fields(table.schema()).forEach(field -> requireType(field.name(), field));
    }

    private void requireType(String column, TableField field) {
        if (field.reading() == TableField.Reading.REFUSED) {
            throw refusal(field.fallback() + " for the column " + column);
        }
        field.children().forEach(child -> requireType(column, child));
    }

    void requireNewRows() {
        JsonNode schema = table.schemaJson();
        OF_COLUMNS.forEach((key, feature) -> {
            if (schema.findValue(key) != null) {
                throw refusal("the feature " + feature);
            }
        });
        table.properties().fieldNames().forEachRemaining(property -> {
            if (property.startsWith("delta.constraints.")) {
                throw refusal("the feature checkConstraints (" + property + ")");
            }
        });
    }

    /** @param rewritesFiles whether files may lose some of their rows, which the change feed would have to list */
    void requireRemoval(boolean rewritesFiles) {
        if (table.isEnabled("delta.appendOnly")) {
            throw new TableException("The Delta table " + location
                    + " has the feature appendOnly, so its rows cannot be" + " replaced or deleted");
        }
        if (rewritesFiles && table.isEnabled("delta.enableChangeDataFeed")) {
            throw new TableException("The Delta table " + location + " uses the feature changeDataFeed, with which"
                    + " Akkord can only append rows or overwrite all of them");
        }
    }

    private TableException refusal(String what) {
        return new TableException("The Delta table " + location + " uses " + what + ", which Akkord cannot write;"
                + " change the table with another program");
    }

    /** Returns the lowest protocol that has all features of the former one, and those that the schema needs. */
    static Protocol protocolFor(Optional<Protocol> former, JsonNode schema) {
        boolean needsFeature = List.of("type", "elementType", "keyType", "valueType").stream()
                .anyMatch(member -> hasLocalTimestamps(schema, member));
        if (!needsFeature) {
            return former.orElse(Protocol.of(1, 2, List.of(), List.of()));
        }
        List<String> ofReader = new ArrayList<>(List.of(LOCAL_TIMESTAMPS));
        List<String> ofWriter = new ArrayList<>(ofReader);
        former.ifPresent(protocol -> {
            ofReader.addAll(protocol.readerFeatures());
            ofWriter.addAll(protocol.writerFeatures());
            if (protocol.writer() < Protocol.WRITER_WITH_FEATURES) {
                IMPLIED.keySet().stream()
                        .filter(feature -> IMPLIED.getOrDefault(feature, 0) <= protocol.writer())
                        .forEach(ofWriter::add);
            }
            if (ofWriter.contains("columnMapping")) {
                ofReader.add("columnMapping");
            }
        });
        return Protocol.of(Protocol.READER_WITH_FEATURES, Protocol.WRITER_WITH_FEATURES, ofReader, ofWriter);
    }

    private static boolean hasLocalTimestamps(JsonNode node, String member) {
        boolean has = node.path(member).asText().equals("timestamp_ntz");
        for (JsonNode child : node) {
            has |= hasLocalTimestamps(child, member);
        }
        return has;
    }
}
