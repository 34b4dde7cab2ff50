package io.akkord.table.format;

import java.util.List;
import java.util.Map;

/**
 * Defines the read options that all file formats share. Each setter returns a modified copy and is named after its SQL
 * option, so {@code withUnionByName} sets {@code union_by_name}.
 *
 * @param <O> the concrete options type
 */
public sealed interface FileOptions<O extends FileOptions<O>>
        permits AvroOptions, ExcelOptions, ParquetOptions, TextOptions {
    /** Returns the options that have been set explicitly. */
    List<Option> given();

    /**
     * Returns a copy with the given option, replacing any option of the same name. An unknown name or invalid value is
     * rejected when a table is created with these options.
     */
    O with(Option option);

    /** Sets an option by its SQL name, using the string form of the value. */
    default O with(String name, Object value) {
        return with(new Option(name, List.of(value.toString())));
    }

    /**
     * Sets whether files may have different columns. Columns that a file lacks are filled with NULL. The default is
     * false.
     */
    default O withUnionByName(boolean isAllowed) {
        return with("union_by_name", isAllowed);
    }

    /**
     * Sets whether directories named {@code key=value} become columns. By default they do, except for directories that
     * the URL includes before its first wildcard.
     */
    default O withHivePartitioning(boolean areColumns) {
        return with("hive_partitioning", areColumns);
    }

    /**
     * Sets the SQL types of individual partition keys. By default, a key has the type with which Akkord wrote it, or an
     * inferred type if another program wrote it.
     */
    default O withHiveTypes(Map<String, String> types) {
        return with(Option.ofMap("hive_types", types));
    }

    /**
     * Sets whether types are detected for partition keys without an {@linkplain #withHiveTypes explicit type}. With false,
     * such keys are strings. The default is true.
     */
    default O withHiveTypesAutocast(boolean areTyped) {
        return with("hive_types_autocast", areTyped);
    }

    /** Sets whether to add a column {@code filename} with the source file of each row. The default is false. */
    default O withFilename(boolean isColumn) {
        return with("filename", isColumn);
    }

    /** Adds a column of the given name with the source file of each row. */
    default O withFilename(String column) {
        return with("filename", column);
    }
}
