package io.akkord.table.internal.source.sql;

import io.akkord.storage.Storage;
import io.akkord.storage.internal.web.SignedUrls;
import io.akkord.table.internal.engine.Sql;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A query whose URLs with credentials are replaced with stand-ins, so that it can be sent to a worker's parser. Only the parser
 * knows which of them name files. The others are data, and are put back afterwards.
 *
 * @param originals by their stand-ins, both with their quotes
 */
public record SignedLiterals(String sql, Map<String, String> originals) {
    private static final Pattern QUOTED = Pattern.compile("'++");

    public static SignedLiterals of(String query) {
        Map<String, String> originals = new HashMap<>();
        StringBuilder sql = new StringBuilder();
        int end = 0;
        for (Matcher quoted = QUOTED.matcher(SqlTokens.masked(query)); quoted.find(); end = quoted.end()) {
            String literal = query.substring(quoted.start(), quoted.end());
            String text = SqlTokens.unquoted(literal);
            String standIn = Storage.isUrl(text) ? SignedUrls.standIn(text) : text;
            sql.append(query, end, quoted.start());
            if (standIn.equals(text)) {
                sql.append(literal);
            } else if (literal.startsWith("\"")) {
                sql.append(Sql.name(standIn));
            } else {
                // Different spellings of a URL have one stand-in. A fragment tells them apart, and means nothing for a
                // file.
                boolean isTaken =
                        !originals.getOrDefault(Sql.text(standIn), literal).equals(literal);
                String replacement = Sql.text(isTaken ? standIn + "#" + originals.size() : standIn);
                originals.put(replacement, literal);
                sql.append(replacement);
            }
        }
        return new SignedLiterals(sql.append(query, end, query.length()).toString(), originals);
    }

    /** @param parsed no longer has the names of files in its text */
    public FileReferences restore(FileReferences parsed) {
        String text = parsed.sql();
        for (Map.Entry<String, String> literal : originals.entrySet()) {
            text = text.replace(literal.getKey(), literal.getValue());
        }
        return new FileReferences(text, parsed.tables());
    }
}
