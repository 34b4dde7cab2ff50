package io.akkord.table.internal.source.text;

import io.akkord.table.internal.source.GivenOptions;
import java.nio.charset.Charset;
import java.util.Optional;

/**
 * The options of all text formats.
 *
 * @param encoding empty for UTF-8
 * @param sampleRows {@link Long#MAX_VALUE} for all
 * @param explicitSampleRows present if the user has asked for exactly as many rows as the default sample has
 */
public record TextSettings(String encoding, long sampleRows, int maxRowBytes, Optional<Long> explicitSampleRows) {
    private static final long USUAL_SAMPLE = 20_000;

    public static TextSettings of(GivenOptions options, int usualMaxRowBytes) {
        String expected = "a character set that Java knows, such as UTF-8 or windows-1252";
        String encoding = options.text("encoding", "\\p{Alnum}[-\\w.:]*", expected)
                .orElse("")
                .replaceFirst("(?i)^latin-", "latin");
        if (!encoding.isEmpty() && !Charset.isSupported(encoding)) {
            throw GivenOptions.wrong("encoding", encoding, expected);
        }
        Optional<Long> given = options.text("sample_size", "-1|[1-9]\\d{0,11}", "a number of rows, or -1 for all")
                .map(Long::valueOf);
        long sample = given.orElse(USUAL_SAMPLE);
        return new TextSettings(
                encoding,
                sample < 0 ? Long.MAX_VALUE : sample,
                options.count("max_line_size").orElse(usualMaxRowBytes),
                given.filter(rows -> rows == USUAL_SAMPLE));
    }

    boolean hasDefaultSample() {
        return sampleRows == USUAL_SAMPLE && explicitSampleRows.isEmpty();
    }
}
