package io.akkord.learn.evaluate;

import java.util.Locale;
import java.util.stream.Collectors;

/** A picture on white, in pixels from its upper left. Whatever is given as text stays text. */
final class Svg {
    /** About how wide a letter is. */
    static final int LETTER = 8;

    private static final int MOST_LETTERS = 24;

    private final StringBuilder xml = new StringBuilder();

    Svg(int width, int height, String title) {
        add("<svg xmlns='http://www.w3.org/2000/svg' width='%d' height='%d' viewBox='0 0 %1$d %2$d'", width, height);
        add(" font-family='sans-serif' font-size='12'><title>%s</title>", escaped(title));
        box(0, 0, width, height, "white");
    }

    void box(int x, int y, int width, int height, String colour) {
        add("<rect x='%d' y='%d' width='%d' height='%d' fill='%s'/>", x, y, width, height, colour);
    }

    /** @param points pairs such as {@code 3,4}, with blanks between */
    void line(String points, String colour, int width) {
        add("<polyline points='%s' fill='none' stroke='%s' stroke-width='%d'/>", points, colour, width);
    }

    /** @param anchor {@code start}, {@code middle} or {@code end} */
    void text(int x, int y, String anchor, String colour, String text) {
        add("<text x='%d' y='%d' dy='4' text-anchor='%s' fill='%s'>%s</text>", x, y, anchor, colour, escaped(text));
    }

    /** Reads from below to above. */
    void upright(int x, int y, String anchor, String text) {
        add("<g transform='rotate(-90 %d %d)'>", x, y);
        text(x, y, anchor, "black", text);
        add("</g>");
    }

    @SuppressWarnings("AnnotateFormatMethod") // The project does not depend on Error Prone's annotations.
    private void add(String format, Object... values) {
        xml.append(String.format(Locale.ROOT, format, values)).append('\n');
    }

    /** A name, cut to what a margin has room for. */
    static String shortened(String name) {
        return name.codePointCount(0, name.length()) <= MOST_LETTERS
                ? name
                : name.substring(0, name.offsetByCodePoints(0, MOST_LETTERS - 1)) + "…";
    }

    /** All in ASCII, so that no encoding can spoil it; what XML has no way to say is replaced. */
    private static String escaped(String text) {
        return text.codePoints()
                .map(c -> c < ' ' || c == 0xfffe || c == 0xffff || Character.getType(c) == Character.SURROGATE
                        ? 0xfffd
                        : c)
                .mapToObj(c -> c > '~' || "<>&".indexOf(c) >= 0 ? "&#" + c + ";" : Character.toString(c))
                .collect(Collectors.joining());
    }

    String end() {
        return xml + "</svg>\n";
    }
}
