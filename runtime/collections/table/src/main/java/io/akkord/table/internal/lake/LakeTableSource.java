package io.akkord.table.internal.lake;

import io.akkord.table.internal.source.TableSource;

/** A source whose files belong to one table of Delta Lake or Iceberg. */
public interface LakeTableSource extends TableSource {
    /** The absolute URL of the table, without a slash at its end. */
    String location();
}
