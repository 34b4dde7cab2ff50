package io.akkord.table.internal.value;

import io.akkord.formats.time.JavaTimes;
import java.time.temporal.Temporal;

/** Parses a text as the kind of time that its form shows. */
public final class TimesOfTexts {
    private TimesOfTexts() {}

    /** Returns a local date, time or timestamp, or an instant if the text has an offset. */
    public static Temporal parse(String written) {
        String text = written.strip().replaceFirst("^(\\d{4}-\\d\\d-\\d\\d) (?=\\d\\d:)", "$1T");
        if (!text.contains(":")) {
            return JavaTimes.date(text);
        } else if (text.matches("\\d\\d:.*")) {
            return JavaTimes.time(text);
        }
        return text.matches(".*:[\\d.]*[^\\d.:].*") ? JavaTimes.instant(text) : JavaTimes.dateTime(text);
    }
}
