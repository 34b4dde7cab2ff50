package io.akkord.execution.value;

import io.akkord.execution.value.type.Notices;
import io.akkord.execution.value.type.UndecodableException;
import io.akkord.execution.value.type.Unencodable;
import java.text.Normalizer;
import java.util.regex.Pattern;

/** A regular expression as its text and its flags. */
final class PatternForm {
    /** A letter and six marks, which have 720 orders. Twelve marks have 479 million. */
    private static final int MOST_CODE_POINTS = 7;

    private static final Pattern CHARACTER = Pattern.compile("\\X");
    private static final Pattern INLINE_FLAGS = Pattern.compile("\\(\\?[a-zA-Z-]+\\)");
    private static final String TOO_COSTLY = "it has the flag CANON_EQ and a character with more than "
            + (MOST_CODE_POINTS - 1) + " combining marks, which can take minutes to compile";

    private PatternForm() {}

    static void write(ValueWriter out, Pattern value) {
        if (isTooCostly(value.pattern(), value.flags())) {
            throw new Unencodable("the pattern cannot be encoded, because " + TOO_COSTLY
                    + "; omit the flag, and normalize the pattern and its input with java.text.Normalizer");
        }
        if (hasLateFlags(value.pattern())) {
            Notices.once(
                    Pattern.class,
                    value.pattern(),
                    () -> "The pattern " + value + " may arrive changed, because"
                            + " the JDK reports a flag in its middle as one of the whole pattern. Put the flag at the"
                            + " beginning, or use a group such as (?i:text).");
        }
        ScalarForms.writeString(out, value.pattern());
        out.signed(value.flags());
    }

    static Pattern read(ValueReader in) {
        String text = in.expect(String.class);
        int flags = in.signedInt();
        if (isTooCostly(text, flags)) {
            throw UndecodableException.permanent("a pattern cannot be decoded, because " + TOO_COSTLY, null);
        }
        return Pattern.compile(text, flags);
    }

    /** With {@code CANON_EQ}, the JDK tries every order of the marks of each character. */
    private static boolean isTooCostly(String text, int flags) {
        return (flags & (Pattern.CANON_EQ | Pattern.LITERAL)) == Pattern.CANON_EQ
                && CHARACTER.matcher(text).results().anyMatch(character -> hasTooManyMarks(character.group()));
    }

    private static boolean hasTooManyMarks(String character) {
        String parts = Normalizer.normalize(character, Normalizer.Form.NFD);
        return parts.codePoints().count() > MOST_CODE_POINTS
                && parts.codePoints().anyMatch(part -> Character.getType(part) == Character.NON_SPACING_MARK);
    }

    private static boolean hasLateFlags(String text) {
        return text.indexOf("(?", 1) > 0 && INLINE_FLAGS.matcher(text).find(1);
    }
}
