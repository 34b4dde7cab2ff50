package io.akkord.api.internal.os;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Deals with names that Windows forbids, and with file systems that ignore letter case. The latter are found by looking,
 * because Linux can mount them too, and macOS can do without.
 */
public final class FileNames {

    private static final Pattern ILLEGAL = Pattern.compile("[<>:\"|?*\\x00-\\x1f]");

    /** Windows drops a last dot or space, and opens a device for the other names. */
    private static final Pattern MISREAD = Pattern.compile("(?is).*[. ]|(con|prn|aux|nul|com\\d|lpt\\d) *(\\..*)?");

    private static final Pattern SUBSTITUTE = Pattern.compile("(?s)\\+(.+)\\+[0-9a-f]{16}");

    private static final int LONGEST_NAME_BYTES = 255;

    private FileNames() {}

    /** Returns false if no file can have these names, as is the case for a pattern on Windows. */
    public static boolean canExist(String names) {
        return !OperatingSystem.IS_WINDOWS || !ILLEGAL.matcher(names).find();
    }

    /** Throws if Windows would refuse one of these names, which are separated by slashes, or create something else. */
    public static void requireCreatable(String names) throws FileSystemException {
        for (String name : OperatingSystem.IS_WINDOWS ? names.split("/") : new String[0]) {
            if (isForbiddenOnWindows(name)) {
                throw new FileSystemException(
                        names,
                        null,
                        "Windows forbids the name \"" + name
                                + "\"; choose one that has none of < > : \" | ? *, does not"
                                + " end in a dot or a space, and is no device such as CON or NUL");
            }
        }
    }

    static boolean isForbiddenOnWindows(String name) {
        return ILLEGAL.matcher(name).find() || MISREAD.matcher(name).matches();
    }

    /** Returns whether an existing file can also be reached by its name in other letter case. */
    public static boolean ignoresCase(Path file) throws IOException {
        String name = String.valueOf(file.getFileName());
        String swapped = swapCase(name);
        Path other = file.resolveSibling(swapped);
        try {
            return !swapped.equals(name) && exists(other) && Files.isSameFile(file, other);
        } catch (NoSuchFileException gone) {
            return false;
        }
    }

    /** An I/O error must not pass for a missing file, which would select another name's entry. */
    private static boolean exists(Path file) throws IOException {
        try {
            file.getFileSystem().provider().checkAccess(file);
            return true;
        } catch (NoSuchFileException missing) {
            return false;
        } catch (FileSystemException e) {
            if (isImpossible(file)) {
                return false;
            }
            throw e;
        }
    }

    /** The JDK has no exceptions of their own for a name that is too long, or that lies below a regular file. */
    private static boolean isImpossible(Path file) {
        return String.valueOf(file.getFileName()).getBytes(StandardCharsets.UTF_8).length > LONGEST_NAME_BYTES
                || Stream.iterate(file.getParent(), Objects::nonNull, Path::getParent)
                        .anyMatch(Files::isRegularFile);
    }

    private static String swapCase(String name) {
        char[] letters = name.toCharArray();
        for (int i = 0; i < letters.length; i++) {
            if (letters[i] < 0x80 && Character.isLetter(letters[i])) {
                letters[i] = (char) (letters[i] ^ ('a' - 'A'));
            }
        }
        return new String(letters);
    }

    /** Returns whether this name leads to a file that was created with other letter case. */
    public static boolean isAlias(Path file) throws IOException {
        try {
            return ignoresCase(file) && !isSpelledAsStored(file);
        } catch (NoSuchFileException gone) {
            return false;
        }
    }

    private static boolean isSpelledAsStored(Path file) throws IOException {
        String name = String.valueOf(file.getFileName());
        if ((OperatingSystem.IS_WINDOWS || OperatingSystem.IS_MAC) && !Files.isSymbolicLink(file)) {
            return String.valueOf(file.toRealPath().getFileName()).equals(name);
        }
        try (DirectoryStream<Path> equal = Files.newDirectoryStream(
                file.toAbsolutePath().resolveSibling(""),
                each -> String.valueOf(each.getFileName()).equals(name))) {
            return equal.iterator().hasNext();
        } catch (DirectoryIteratorException e) {
            throw e.getCause();
        }
    }

    /**
     * Returns the entry of a directory that belongs to a name alone. That is the name itself, unless Windows forbids it or it
     * leads to the entry of another name. It is then a substitute, which stays in use when the directory moves to another machine.
     */
    public static Path entryFor(Path directory, String name) throws IOException {
        Path substitute = directory.resolve(substituteFor(name));
        if ((OperatingSystem.IS_WINDOWS && isForbiddenOnWindows(name)) || exists(substitute)) {
            return substitute;
        }
        Path plain = directory.resolve(name);
        return isAlias(plain) ? substitute : plain;
    }

    private static String substituteFor(String name) {
        String hash =
                UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8)).toString();
        return "+" + name + "+" + hash.replace("-", "").substring(0, 16);
    }

    /** Reverses {@link #entryFor}. */
    public static String nameOf(String entry) {
        Matcher substitute = SUBSTITUTE.matcher(entry);
        return substitute.matches() && substituteFor(substitute.group(1)).equals(entry) ? substitute.group(1) : entry;
    }
}
