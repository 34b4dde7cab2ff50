package io.akkord.cluster.settings;

import io.akkord.api.SettingsException;
import java.nio.charset.Charset;
import java.nio.file.Path;

/**
 * Java writes names of files in the encoding of the locale. Where there is none, as in many containers, services and cron jobs, or
 * where it is not installed, that is ASCII: other names cannot be written, and a working directory of such a name is taken for
 * another one, with question marks in its name.
 */
public final class FileNameEncoding {

    private static final String WAY_OUT =
            "Java cannot write such names in this process's locale. Start it with the environment variable LC_ALL=C.UTF-8";

    private FileNameEncoding() {}

    /**
     * Refuses a path that would be in another folder than it seems.
     *
     * @throws SettingsException if the path is in a working directory whose name Java does not know
     */
    public static void requireKnown(Path path) {
        Path here = Path.of("").toAbsolutePath();
        if (path.startsWith(here) && isMisread(here.toString(), Charset.forName(encoding()))) {
            throw new SettingsException(path + " would not be in the working directory: " + WAY_OUT);
        }
    }

    static boolean isMisread(String directory, Charset encoding) {
        return !encoding.newEncoder().canEncode('ö') && (directory.contains("?") || directory.contains("\uFFFD"));
    }

    /** What to add to a complaint about a name that cannot be written; maybe nothing. */
    static String advice(String name) {
        return Charset.forName(encoding()).newEncoder().canEncode(name) ? "" : ". " + WAY_OUT;
    }

    private static String encoding() {
        return System.getProperty("sun.jnu.encoding", "UTF-8");
    }
}
