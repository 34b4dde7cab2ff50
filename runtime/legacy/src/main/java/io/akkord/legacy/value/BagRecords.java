package io.akkord.legacy.value;

import io.akkord.legacy.text.GuessedText;
import java.util.Map;
import java.util.Optional;

/** The changes of the records of bags. Without a charset, the encoding of each file was guessed. */
final class BagRecords {

    private static final String CHARSET = "charset";
    private static final String EXPLICIT_UTF_8 = "explicitUtf8";
    private static final String UTF_8 = "UTF-8";

    private static final RecordChange JSON = RecordChange.ofMembers(
            stored -> stored.with(CHARSET, Optional.of(GuessedText.NAME)),
            present -> present.with(CHARSET, GuessedText.unlessGuessed(present.get(CHARSET))));

    static final Map<String, RecordChange> CHANGES = Map.of(
            "io.akkord.bag.file.TextLines", RecordChange.ofMembers(BagRecords::readLines, BagRecords::writeLines),
            "io.akkord.bag.file.JsonLines", JSON,
            "io.akkord.bag.file.JsonDocuments", JSON);

    private BagRecords() {}

    private static OldRecord readLines(OldRecord lines) {
        String charset = lines.get(CHARSET);
        boolean isGuessed =
                charset.equals(UTF_8) && lines.<Optional<?>>get(EXPLICIT_UTF_8).isEmpty();
        return lines.without(EXPLICIT_UTF_8).with(CHARSET, Optional.of(isGuessed ? GuessedText.NAME : charset));
    }

    private static OldRecord writeLines(OldRecord lines) {
        Optional<String> given = GuessedText.unlessGuessed(lines.get(CHARSET));
        return lines.with(CHARSET, given.orElse(UTF_8))
                .with(EXPLICIT_UTF_8, given.filter(UTF_8::equals).map(_ -> true));
    }
}
