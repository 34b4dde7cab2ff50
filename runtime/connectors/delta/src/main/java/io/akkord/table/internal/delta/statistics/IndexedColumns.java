package io.akkord.table.internal.delta.statistics;

import com.fasterxml.jackson.databind.JsonNode;
import io.akkord.table.internal.value.SqlType;
import io.delta.kernel.types.DataType;
import io.delta.kernel.types.StructField;
import io.delta.kernel.types.StructType;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Selects the columns and struct fields that get statistics, as a table's properties say. An instance serves one call. */
public final class IndexedColumns {
    private static final int DEFAULT_COUNT = 32;
    private static final Pattern PATH = Pattern.compile("(?:`[^`]*`|[^`,])+");
    private static final Pattern NAME = Pattern.compile("`((?:[^`]|``)*)`|[^`.\\s]+");

    private final Function<StructField, String> physicalName;
    private final Function<DataType, String> sqlType;
    private final List<List<String>> named;
    private final int count;
    private int leaves;

    public IndexedColumns(
            JsonNode properties, Function<StructField, String> physicalName, Function<DataType, String> sqlType) {
        this.physicalName = physicalName;
        this.sqlType = sqlType;
        this.named = PATH.matcher(properties
                        .path("delta.dataSkippingStatsColumns")
                        .asText()
                        .strip())
                .results()
                .map(path -> namesIn(path.group()))
                .toList();
        int given = properties.path("delta.dataSkippingNumIndexedCols").asInt(DEFAULT_COUNT);
        this.count = given < 0 ? Integer.MAX_VALUE : given;
    }

    private static List<String> namesIn(String path) {
        return NAME.matcher(path.toLowerCase(Locale.ROOT))
                .results()
                .map(name ->
                        name.group(1) == null ? name.group() : name.group(1).replace("``", "`"))
                .toList();
    }

    /** Returns a struct, which may be empty, of scalars and of structs that are not. */
    public SqlType of(List<StructField> columns) {
        return select(columns, List.of());
    }

    private SqlType select(List<StructField> fields, List<String> parent) {
        List<String> names = new ArrayList<>();
        List<SqlType> types = new ArrayList<>();
        for (int i = 0; i < fields.size(); i++) {
            StructField field = fields.get(i);
            List<String> path = new ArrayList<>(parent);
            path.add(field.getName().toLowerCase(Locale.ROOT));
            SqlType type = field.getDataType() instanceof StructType struct
                    ? select(struct.fields(), path)
                    : SqlType.parse(sqlType.apply(field.getDataType()));
            if (type.kind() == SqlType.Kind.STRUCT
                    ? !type.names().isEmpty()
                    : isSelected(path, i) && type.kind() == SqlType.Kind.SCALAR) {
                names.add(physicalName.apply(field));
                types.add(type);
            }
        }
        return SqlType.nested(SqlType.Kind.STRUCT, names, types);
    }

    /** Spark counts each field of a struct, and deltalake only the columns, so this selects what either expects. */
    private boolean isSelected(List<String> path, int position) {
        boolean isCounted = leaves++ < count || (path.size() == 1 && position < count);
        return named.isEmpty()
                ? isCounted
                : named.stream()
                        .anyMatch(name -> name.size() <= path.size() && name.equals(path.subList(0, name.size())));
    }
}
