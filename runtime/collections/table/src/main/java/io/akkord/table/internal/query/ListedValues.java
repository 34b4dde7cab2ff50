package io.akkord.table.internal.query;

import io.akkord.storage.StoredFile;
import io.akkord.table.internal.source.TableSource;
import io.akkord.table.internal.value.JavaTypes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What the partitions of a listing consist of: their files, and the texts of all other values. */
public record ListedValues(List<Object> values) {
    public static ListedValues of(TableSource.Listing listing) {
        List<Object> values = new ArrayList<>();
        collect(listing.partitions(), values);
        return new ListedValues(values);
    }

    public List<StoredFile> files() {
        return values.stream()
                .filter(StoredFile.class::isInstance)
                .map(StoredFile.class::cast)
                .distinct()
                .toList();
    }

    /** Partitions are records, also those of a user's own source, so their files can be found without knowing their types. */
    private static void collect(@Nullable Object value, List<Object> values) {
        switch (value) {
            case Record record
            when !(value instanceof StoredFile) -> {
                if (record.getClass().getRecordComponents().length > 0) {
                    JavaTypes.components(record.getClass())
                            .forEach(each -> collect(JavaTypes.valueOf(each, record), values));
                }
            }
            case Collection<?> elements -> elements.forEach(element -> collect(element, values));
            case Map<?, ?> map -> map.forEach((key, entry) -> collect(Arrays.asList(key, entry), values));
            case Optional<?> optional -> collect(optional.orElse(null), values);
            case null, default ->
                values.add(value instanceof StoredFile ? value : Arrays.deepToString(new Object[] {value}));
        }
    }
}
