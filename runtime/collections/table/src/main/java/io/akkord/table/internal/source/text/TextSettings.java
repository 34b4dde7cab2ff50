package io.akkord.table.internal.source.text;

import io.akkord.table.internal.source.GivenOptions;
import java.nio.charset.Charset;
import java.util.Optional;

/**
 * The options of all text formats.
 *
 * @param encoding that of files without a byte order mark; empty for UTF-8
 * @param sampleRows {@link Long#MAX_VALUE} for all; empty for the usual sample, which has a limit of bytes too
 */
public record TextSettings(Optional<String> encoding, Optional<Long> sampleRows, int maxRowBytes) {

    public static TextSettings of(GivenOptions options, int usualMaxRowBytes) {
        String expected = "a character set that Java knows, such as UTF-8 or windows-1252";
        Optional<String> encoding = options.text("encoding", "\\p{Alnum}[-\\w.:]*", expected)
                .map(name -> name.replaceFirst("(?i)^latin-", "latin"));
        if (encoding.isPresent() && !Charset.isSupported(encoding.get())) {
            throw GivenOptions.wrong("encoding", encoding.get(), expected);
        }
        Optional<Long> sample = options.text("sample_size", "-1|[1-9]\\d{0,11}", "a number of rows, or -1 for all")
                .map(rows -> rows.equals("-1") ? Long.MAX_VALUE : Long.parseLong(rows));
        return new TextSettings(encoding, sample, options.count("max_line_size").orElse(usualMaxRowBytes));
    }
}
