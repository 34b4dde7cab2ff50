package io.akkord.table.internal.write;

import io.akkord.table.internal.engine.Sql;
import io.akkord.table.schema.Column;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Keeps the engine's folders for different values apart in a scratch directory that ignores letter case. A tilde precedes each
 * capital and each tilde of a text, and one follows it, because Windows would drop a last dot.
 */
final class MarkedKeys {

    private static final Pattern MARK = Pattern.compile("(?<=[=/]|^)([^=/]*=)([^/]*)~(?=/)");

    private MarkedKeys() {}

    static String select(String select, List<Column> columns, List<String> keys) {
        String values = Sql.list(columns.size(), i -> {
            Column column = columns.get(i);
            boolean isText =
                    column.type().startsWith("VARCHAR") || column.type().startsWith("ENUM");
            return isText && keys.contains(column.name())
                    ? "regexp_replace(#" + (i + 1) + "::VARCHAR, '[A-Z~]', '~\\0', 'g') || '~'"
                    : "#" + (i + 1);
        });
        return "SELECT " + values + " FROM (" + select + ")";
    }

    /** @param folders a slash follows each */
    static String unmarked(String folders) {
        return MARK.matcher(folders)
                .replaceAll(folder -> Matcher.quoteReplacement(folder.group(1) + unmarkedValue(folder.group(2))));
    }

    /** The engine would have escaped this text, which otherwise stands for no value. */
    private static String unmarkedValue(String marked) {
        return marked.replaceAll("~(.)", "$1").replaceFirst("^_(?=_HIVE_DEFAULT_PARTITION__$)", "%5F");
    }
}
