package io.akkord.persistence.leveldb.file;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The names of the files of a database. All numbered files take their numbers from one counter. */
public final class FileNames {

    /** Holds the name of the manifest that counts. */
    public static final String CURRENT = "CURRENT";

    /** The manifest with which both engines begin a database, before there is any other file. It lists nothing. */
    public static final String FIRST_MANIFEST = manifest(1);

    private static final Pattern NUMBERED = Pattern.compile("MANIFEST-(\\d{1,18})|(\\d{1,18})\\.(log|sst|ldb|dbtmp)");

    private FileNames() {}

    public static String log(long number) {
        return digits(number) + ".log";
    }

    /** The native library is too old to know the newer ending {@code ldb}. */
    public static String table(long number) {
        return digits(number) + ".sst";
    }

    public static String manifest(long number) {
        return "MANIFEST-" + digits(number);
    }

    public static String temporary(long number) {
        return digits(number) + ".dbtmp";
    }

    private static String digits(long number) {
        String digits = Long.toString(number);
        return "0".repeat(Math.max(0, 6 - digits.length())) + digits;
    }

    /** The number in a name; -1 if it is not the name of a numbered file. */
    public static long number(String name) {
        Matcher parts = NUMBERED.matcher(name);
        return parts.matches() ? Long.parseLong(parts.group(parts.group(1) != null ? 1 : 2)) : -1;
    }

    public static boolean isLog(String name) {
        return name.endsWith(".log") && number(name) >= 0;
    }

    public static boolean isTable(String name) {
        return (name.endsWith(".sst") || name.endsWith(".ldb")) && number(name) >= 0;
    }

    static boolean isManifest(String name) {
        return name.startsWith("MANIFEST-") && number(name) >= 0;
    }

    /** Whether a file holds data, unlike the lock, temporary files and the log of LevelDB's doings. */
    public static boolean isData(String name) {
        return name.equals(CURRENT) || isManifest(name) || isLog(name) || isTable(name);
    }
}
