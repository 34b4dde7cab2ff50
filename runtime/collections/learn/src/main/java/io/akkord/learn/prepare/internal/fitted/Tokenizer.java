package io.akkord.learn.prepare.internal.fitted;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/** Finds the words of a text in lower case. A word consists of two or more letters, marks, digits or underscores. */
public final class Tokenizer {

    private static final int WORD_TYPES = IntStream.of(
                    Character.UPPERCASE_LETTER,
                    Character.LOWERCASE_LETTER,
                    Character.TITLECASE_LETTER,
                    Character.MODIFIER_LETTER,
                    Character.OTHER_LETTER,
                    Character.NON_SPACING_MARK,
                    Character.ENCLOSING_MARK,
                    Character.COMBINING_SPACING_MARK,
                    Character.DECIMAL_DIGIT_NUMBER,
                    Character.LETTER_NUMBER,
                    Character.OTHER_NUMBER)
            .map(type -> 1 << type)
            .sum();

    private Tokenizer() {}

    public static List<String> wordsOf(String text) {
        String lower = text.toLowerCase(Locale.ROOT);
        List<String> words = new ArrayList<>();
        for (int at = 0, start = 0, letters = 0; at <= lower.length(); ) {
            int next = at < lower.length() ? lower.codePointAt(at) : ' ';
            int end = at + Character.charCount(next);
            if ((WORD_TYPES & (1 << Character.getType(next))) != 0 || next == '_') {
                letters++;
            } else {
                if (letters >= 2) {
                    words.add(lower.substring(start, at));
                }
                letters = 0;
                start = end;
            }
            at = end;
        }
        return words;
    }
}
