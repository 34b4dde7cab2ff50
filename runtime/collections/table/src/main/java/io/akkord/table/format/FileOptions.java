package io.akkord.table.format;

import java.util.List;
import java.util.Map;

/** What can be said of files of any format. Each method gives a changed copy, and is named as its option in SQL. */
public sealed interface FileOptions<O extends FileOptions<O>>
        permits AvroOptions, ExcelOptions, ParquetOptions, TextOptions {
    /** What was said so far. */
    List<Option> given();

    /** An unknown name or a wrong value is refused when a table is made with it. */
    O with(Option option);

    /** Sets an option by its name in SQL. */
    default O with(String name, Object value) {
        return with(new Option(name, List.of(value.toString())));
    }

    /** Whether files may have different columns; what a file lacks is null. Default: no. */
    default O unionByName(boolean isAllowed) {
        return with("union_by_name", isAllowed);
    }

    /** Whether folders named {@code key=value} become columns. By default they do, except those that the URL spells out. */
    default O hivePartitioning(boolean areColumns) {
        return with("hive_partitioning", areColumns);
    }

    /** The SQL types of some partition keys. By default a key has the type that Akkord wrote, or else a guessed one. */
    default O hiveTypes(Map<String, String> types) {
        return with(Option.ofMap("hive_types", types));
    }

    /** Whether partition keys without a {@linkplain #hiveTypes given type} may be other than text. Default: yes. */
    default O hiveTypesAutocast(boolean areTyped) {
        return with("hive_types_autocast", areTyped);
    }

    /** Whether a column {@code filename} says where each row is from. Default: no. */
    default O filename(boolean isColumn) {
        return with("filename", isColumn);
    }

    /** Adds a column of this name that says where each row is from. */
    default O filename(String column) {
        return with("filename", column);
    }
}
