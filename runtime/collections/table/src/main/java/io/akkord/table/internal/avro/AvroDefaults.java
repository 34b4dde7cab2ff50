package io.akkord.table.internal.avro;

import io.akkord.table.internal.source.file.ColumnNames;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.avro.JsonProperties;
import org.apache.avro.Schema;

/**
 * Finds the fields that some files lack although others declare a default. Avro would use the default of a reader's schema. A table
 * has no such schema, so it reads NULL as DuckDB does, and says so.
 *
 * @param fields tells for the path of each field whether its default is a value other than null
 */
record AvroDefaults(Map<String, Boolean> fields) {

    /** The schema must not be recursive. */
    static AvroDefaults of(Schema schema) {
        AvroDefaults defaults = new AvroDefaults(new LinkedHashMap<>());
        defaults.add(schema, "");
        return defaults;
    }

    private void add(Schema schema, String prefix) {
        switch (schema.getType()) {
            case RECORD ->
                schema.getFields().forEach(field -> {
                    String path = prefix + ColumnNames.key(field.name());
                    fields.put(path, field.hasDefaultValue() && !JsonProperties.NULL_VALUE.equals(field.defaultVal()));
                    add(field.schema(), path + ".");
                });
            case ARRAY -> add(schema.getElementType(), prefix);
            case MAP -> add(schema.getValueType(), prefix);
            case UNION -> schema.getTypes().forEach(branch -> add(branch, prefix));
            default -> {}
        }
    }

    static List<String> guesses(Collection<AvroDefaults> schemas) {
        return schemas.stream()
                .flatMap(schema -> schema.fields.entrySet().stream())
                .filter(Map.Entry::getValue)
                .map(Map.Entry::getKey)
                .distinct()
                .filter(path -> schemas.stream().anyMatch(schema -> schema.lacks(path)))
                .map(path -> "the field " + ColumnNames.quoted(path) + " is NULL for the files that lack it, although"
                        + " other files declare a default; apply that with coalesce")
                .toList();
    }

    /** A default means nothing where the enclosing record is missing too. */
    private boolean lacks(String path) {
        int dot = path.lastIndexOf('.');
        return !fields.containsKey(path) && (dot < 0 || fields.containsKey(path.substring(0, dot)));
    }
}
