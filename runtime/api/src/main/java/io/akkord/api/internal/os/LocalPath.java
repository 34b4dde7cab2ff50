package io.akkord.api.internal.os;

import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An absolute path or pattern whose names are separated by slashes on every operating system. It is text, because a
 * {@link Path} on Windows cannot hold wildcards.
 *
 * @param root a drive such as {@code C:} or a share such as {@code //server/share} on Windows, and otherwise empty
 * @param names what follows the root; it is empty or begins with a slash
 */
public record LocalPath(String root, String names) {

    private static final Pattern DRIVE = Pattern.compile("(?s)(?:/(?=.:(?:/|$)))?([a-zA-Z]:)(.*)");
    private static final Pattern SHARE = Pattern.compile("(?s)(//[^/]+/[^/]+)(.*)");

    /** The private use area of Unicode has stand-ins for the characters that Windows forbids. */
    private static final int STAND_INS = 0xF000;

    /** Resolves a path or pattern against the working directory. */
    public static LocalPath of(String given) {
        return OperatingSystem.IS_WINDOWS
                ? ofWindows(given, start -> Path.of(start).toAbsolutePath().toString())
                : ofUnix(given);
    }

    static LocalPath ofUnix(String given) {
        if (hasDrive(given) && Files.notExists(Path.of(given.substring(0, 2)))) {
            throw new IllegalArgumentException(given + " is a path of Windows, but this process runs on "
                    + System.getProperty("os.name") + "; give the path as the workers see it, or a URL");
        }
        return new LocalPath("", Path.of(given).toAbsolutePath().toString());
    }

    private static boolean hasDrive(String text) {
        return text.length() > 2
                && text.charAt(1) == ':'
                && Character.isLetter(text.charAt(0))
                && "/\\".indexOf(text.charAt(2)) >= 0;
    }

    /**
     * A path that begins with one slash gets no drive, so that a program on Windows can name the files of workers on Linux.
     *
     * @param workingDirectory returns that of a drive, or of the process for an empty text
     */
    static LocalPath ofWindows(String given, UnaryOperator<String> workingDirectory) {
        String text =
                given.replace('\\', '/').replaceFirst("(?i)^//\\?/UNC/", "//").replaceFirst("^//\\?/", "");
        Matcher drive = DRIVE.matcher(text);
        if (drive.matches()) {
            String root = drive.group(1).toUpperCase(Locale.ROOT);
            return drive.group(2).startsWith("/")
                    ? new LocalPath(root, drive.group(2))
                    : ofWindows(workingDirectory.apply(root) + "/" + drive.group(2), workingDirectory);
        }
        Matcher share = SHARE.matcher(text);
        if (share.matches()) {
            return new LocalPath(share.group(1).toLowerCase(Locale.ROOT), share.group(2));
        }
        return text.startsWith("/")
                ? new LocalPath("", text)
                : ofWindows(workingDirectory.apply("") + "/" + text, workingDirectory);
    }

    /** Returns a path with slashes in place of the separators of this operating system. */
    public static String withSlashes(String path) {
        return OperatingSystem.IS_WINDOWS ? path.replace('\\', '/') : path;
    }

    /** Compiles a pattern in the syntax of {@link java.nio.file.FileSystem#getPathMatcher} for paths or URLs with slashes. */
    public static Predicate<String> glob(String pattern) {
        PathMatcher matcher = FileSystems.getDefault().getPathMatcher("glob:" + comparable(pattern, ":<>\"| "));
        return name -> matcher.matches(pathOf(comparable(name, ":<>\"| *?")));
    }

    /** A JVM without a locale can spell only ASCII. Whoever opens a matching file reports that. */
    private static Path pathOf(String name) {
        try {
            return Path.of(name);
        } catch (InvalidPathException unmappable) {
            return Path.of(name.replaceAll("[^ -~]", "_"));
        }
    }

    private static String comparable(String text, String forbidden) {
        String single = text.contains("//") ? text.replaceAll("//+", "/") : text;
        for (int i = 0; OperatingSystem.IS_WINDOWS && i < forbidden.length(); i++) {
            single = single.replace(forbidden.charAt(i), (char) (STAND_INS + forbidden.charAt(i)));
        }
        return single;
    }

    @Override
    public String toString() {
        return root + (names.isEmpty() ? "/" : names);
    }
}
