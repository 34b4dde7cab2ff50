package io.akkord.cluster.settings;

import java.net.URI;
import java.net.URL;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** Reads {@code akkord.files.allow}. Folders become absolute paths, also those that are written as URLs. */
final class AllowedFiles {
    private static final Pattern URL = Pattern.compile("[A-Za-z][A-Za-z0-9+.-]+:.*");

    private AllowedFiles() {}

    static List<String> read(CheckedConfig checked) {
        try {
            return checked.texts(SettingTable.FILES_ALLOW).stream()
                    .map(AllowedFiles::entry)
                    .toList();
        } catch (IllegalArgumentException e) {
            throw checked.refuse(SettingTable.FILES_ALLOW);
        }
    }

    private static String entry(String text) {
        if (text.equals("*")) {
            return text;
        }
        if (text.isBlank() || text.contains("*")) {
            throw new IllegalArgumentException("no folder: " + text);
        }
        if (text.startsWith("file:")) {
            return Path.of(URI.create(text)).normalize().toString();
        }
        return URL.matcher(text).matches()
                ? text
                : Path.of(text).toAbsolutePath().normalize().toString();
    }
}
