package io.akkord.legacy.text;

import io.akkord.api.internal.UnicodeText;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CharsetEncoder;
import java.nio.charset.CoderResult;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Judges whether text that is not UTF-8 is in windows-1252. Nearly all bytes are valid there, so the evidence is in the words: the
 * letters of other code pages become signs, or letters in places where no western language has them.
 */
final class WesternText extends Charset {

    private static final Charset PLAIN = Charset.forName("windows-1252");

    /** Western text has odd words too, such as typing errors. It is in doubt if one in so many of its accented words is odd. */
    private static final int WORDS_PER_ODD_WORD = 10;

    private static final Pattern WORD = Pattern.compile("[A-Za-z\\P{ASCII}&&[^\\u00a0]]++");
    private static final Pattern OTHER_SCRIPT = Pattern.compile("\\P{ASCII}{4}");
    private static final Pattern ODD = Pattern.compile(String.join(
            "|",
            // A sign stands for a letter inside, before or after a word. Units and "Nº" have signs by right.
            "\\p{L}(?<!^[mMnN])(?<!^[ckdm]m)[£¥³¹¼¾¿¯±¶¦¬¡¢¤§†‡ˆ‰˜ƒ‚„”‹›÷¸¨ºª]\\p{Ll}",
            "\\p{Lu}{2}[£¥¯¦ª]\\p{Lu}{2}",
            "^(£(?!each|index|in$)[aeiouyóê¹]|[¯¦³¶ªº]\\p{Ll})\\p{L}",
            "\\p{L}{2}[aeiyó]³$|\\p{Ll}¿$",
            // Mac Roman has small letters and the apostrophe in the places of these capitals.
            "\\p{Ll}[ŽŸŠŒÕ]|\\p{Lu}Ž\\p{Ll}",
            // Polish, Czech and Croatian.
            "ñ[cs]\\p{L}|[œŒ][cæmpw]|Œl|[iœ]æ$|ø[áíì]|[ùì]\\p{L}*[øýšž]|ìj|è[áíkoa]|^È[aeií]",
            // Turkish and Romanian, whose letters become those of Icelandic.
            "ý\\p{L}*[ýþçü]|[çü]\\p{L}*[ýþð]|^Ý[bhlnsz]\\p{L}{3}|[ou]ðl|oðan"));

    /** These letters are odd in a text without the vowels that are frequent in Icelandic, Faroese and Czech. */
    private static final Pattern ODD_UNLESS_NORDIC = Pattern.compile("\\p{L}þ|ý\\p{L}|^Þ[ae]");

    private static final Pattern NORDIC = Pattern.compile("[áéíóúæøÁÍÓÚÆØ]");

    /**
     * The Hungarian ő and ű become õ and û, which are letters of Portuguese, Estonian and French too. These spellings exist in none
     * of the three, so one such word decides.
     */
    private static final Pattern HUNGARIAN = Pattern.compile(
            "(?iu)([gnt]y|[cz]s|z)[õû](?!e)|\\p{L}õ$|\\p{L}{2}[btr]õl$|[áéíóú]\\p{L}*õ(?!e)|õ(?!e)\\p{L}*[áéíóú]"
                    + "|[áíóúöü]\\p{L}*û|û\\p{L}*[áíóúöüõ]|\\p{L}{3}(?<!cr|d)û$|[mtf]û[kvh]|[õû](s?z|cs|[gnt]y)");

    /** The charset is windows-1252, except that it refuses what looks like UTF-8. Such a file mixes encodings. */
    WesternText() {
        super(PLAIN.name(), null);
    }

    /** Returns a word that shows that the text is in another encoding, as windows-1252 spells it. */
    static Optional<String> counterexample(byte[] head) {
        // After a digit these signs mark an ordinal number.
        String text = new String(head, PLAIN).replaceAll("(?<=\\d)\\.?[ºª]", "");
        List<String> words = WORD.matcher(text)
                .results()
                .map(MatchResult::group)
                .filter(word -> word.chars().anyMatch(character -> character >= 0x80))
                .map(word -> UnicodeText.truncate(word, 60))
                .distinct()
                .toList();
        boolean isNordic = NORDIC.matcher(text).find();
        List<String> odd = words.stream()
                .filter(word -> ODD.matcher(word).find()
                        || (!isNordic && ODD_UNLESS_NORDIC.matcher(word).find()))
                .toList();
        return odd.size() * WORDS_PER_ODD_WORD >= words.size()
                ? odd.stream().findFirst()
                : words.stream()
                        .filter(word -> word.contains("\ufffd")
                                || OTHER_SCRIPT.matcher(word).find()
                                || HUNGARIAN.matcher(word).find())
                        .findFirst();
    }

    /** Returns the position of the first accented small letter or punctuation mark in UTF-8, or the limit. */
    private static int firstUtf8(ByteBuffer bytes) {
        for (int at = bytes.position(); at + 1 < bytes.limit(); at++) {
            int next = bytes.get(at + 1) & 0xff;
            if ((bytes.get(at) == (byte) 0xc3 && next > 0xa0 && next < 0xc0 && next != '»' && next != '®')
                    || (bytes.get(at) == (byte) 0xe2 && next == 0x80)) {
                return at;
            }
        }
        return bytes.limit();
    }

    @Override
    public CharsetDecoder newDecoder() {
        CharsetDecoder plain = PLAIN.newDecoder();
        return new CharsetDecoder(this, 1, 1) {
            @Override
            protected CoderResult decodeLoop(ByteBuffer in, CharBuffer out) {
                int end = in.limit();
                CoderResult result = plain.decode(in.limit(firstUtf8(in)), out, false);
                in.limit(end);
                return result.isUnderflow() && in.hasRemaining() ? CoderResult.malformedForLength(1) : result;
            }
        };
    }

    @Override
    public CharsetEncoder newEncoder() {
        return PLAIN.newEncoder();
    }

    @Override
    public boolean contains(Charset other) {
        return PLAIN.contains(other);
    }
}
