package io.akkord.storage.internal.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.akkord.api.internal.Redaction;
import io.akkord.api.internal.os.FileNames;
import io.akkord.api.internal.os.LocalPath;
import java.net.URLDecoder;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A URL or path in the one form that is both checked and used, so that no store reads it differently than the guard.
 *
 * @param authority a bucket or a host; for a local file, the drive or share on Windows
 * @param path empty for the root, else names with a slash before each. No name is {@code .} or {@code ..}, and only in buckets
 *     and on the web may one be empty. It is percent-encoded only on the web
 * @param query on the web what follows the path: a last slash, the question mark and its text
 */
public record Location(String scheme, String authority, String path, String query) {
    private static final Pattern URL = Pattern.compile("(?s)([a-zA-Z][a-zA-Z0-9+-]+)://([^/]*)(.*)");
    private static final Pattern FILE_URL = Pattern.compile("(?is)file:(?://([^/]*))?(.*)");
    private static final Pattern AUTHORITY = Pattern.compile("([\\w.-]+|\\[[\\p{XDigit}:.]+])(:\\d{1,5})?");
    private static final Pattern WEB_PATH = Pattern.compile("(?s)([^?#]*?)(/*(?:\\?[^#]*)?)(?:#.*)?");
    private static final Set<String> BUCKETS = Set.of("s3", "gs", "az");

    public static Location of(String given) {
        String url = VendorUrls.canonical(given);
        if (url.isEmpty() || url.indexOf(0) >= 0) {
            throw new IllegalArgumentException("'" + Redaction.value(url) + "' is neither a path nor a URL");
        }
        if (Redaction.hasUserInfo(url)) {
            // A malformed URL would otherwise be taken for a path, which messages and the journal repeat.
            throw withoutHost(url.substring(0, url.indexOf(':')).strip());
        }
        Matcher file = FILE_URL.matcher(url);
        if (file.matches()) {
            String host = file.group(1);
            if (host != null && !host.isEmpty() && !host.equals("localhost")) {
                throw new IllegalArgumentException(url + " names the host '" + host + "': write file:///folder/name");
            }
            return local(decoded(file.group(2)));
        }
        Matcher remote = URL.matcher(url);
        return remote.matches()
                ? remote(remote.group(1).toLowerCase(Locale.ROOT), remote.group(2), remote.group(3))
                : local(url);
    }

    public static Location of(Path file) {
        return local(file.toAbsolutePath().toString());
    }

    private static Location local(String given) {
        LocalPath absolute = LocalPath.of(given);
        return new Location("file", absolute.root(), normal(absolute.names(), false), "");
    }

    private static Location remote(String scheme, String authority, String rest) {
        if (!AUTHORITY.matcher(authority).matches()) {
            throw withoutHost(scheme);
        }
        Matcher web = WEB_PATH.matcher(rest);
        if (isWeb(scheme) && web.matches()) {
            String path = normal(web.group(1).replaceAll("%2[eE]", ".").replace(" ", "%20"), true);
            return new Location(
                    scheme,
                    authority.toLowerCase(Locale.ROOT),
                    path,
                    web.group(2).replace(" ", "%20"));
        }
        return new Location(scheme, authority, normal(rest, BUCKETS.contains(scheme)), "");
    }

    /** The message does not quote the URL, which may hold a password. */
    private static IllegalArgumentException withoutHost(String scheme) {
        return new IllegalArgumentException("After " + scheme + ":// must come a bucket or a host, and no user or"
                + " password: URLs are journaled, so credentials belong in the environment of the workers");
    }

    private static String decoded(String path) {
        return URLDecoder.decode(path.replaceAll("%(?!\\p{XDigit}{2})", "%25").replace("+", "%2B"), UTF_8);
    }

    private static String normal(String path, boolean keepsEmptyNames) {
        Deque<String> names = new ArrayDeque<>();
        for (String name : path.substring(path.startsWith("/") ? 1 : 0).split("/")) {
            if (name.equals("..")) {
                names.pollLast();
            } else if ((keepsEmptyNames || !name.isEmpty()) && !name.equals(".")) {
                names.add("/" + name);
            }
        }
        while ("/".equals(names.peekLast())) {
            names.removeLast();
        }
        return String.join("", names);
    }

    public boolean isLocal() {
        return scheme.equals("file");
    }

    public boolean isWeb() {
        return isWeb(scheme);
    }

    private static boolean isWeb(String scheme) {
        return scheme.equals("http") || scheme.equals("https");
    }

    public Path toPath() {
        return Path.of(url());
    }

    /** Returns false for a local path that the operating system cannot look up, such as a pattern on Windows. */
    public boolean canExist() {
        return !isLocal() || FileNames.canExist(path);
    }

    public String name() {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    /** The root is its own parent. */
    public Location parent() {
        return new Location(scheme, authority, path.substring(0, Math.max(0, path.lastIndexOf('/'))), "");
    }

    /** Appends a path exactly as a bucket has listed it, even if no URL can spell the result. */
    public Location child(String listed) {
        return new Location(scheme, authority, path + "/" + listed, "");
    }

    public boolean hasEmptyName() {
        return path.contains("//") || path.endsWith("/");
    }

    /** Returns this location as a file system would read it, with one slash in place of several. */
    public Location withSingleSlashes() {
        return new Location(scheme, authority, normal(path, false), query);
    }

    public Location resolve(String relative) {
        String names = isLocal() ? LocalPath.withSlashes(relative) : relative;
        return withPath(path + (names.startsWith("/") ? "" : "/") + names);
    }

    public Location withPath(String other) {
        return new Location(scheme, authority, normal(other, isWeb() || BUCKETS.contains(scheme)), "");
    }

    /** Whether the other is this or lies below it. */
    public boolean contains(Location other) {
        return scheme.equals(other.scheme)
                && authority.equals(other.authority)
                && (other.path + "/").startsWith(path + "/");
    }

    /** The way from here to what lies below. */
    public String relative(Location below) {
        return below.path.substring(path.length() + 1);
    }

    /** For local files the plain path, which has slashes on Windows too. */
    public String url() {
        return isLocal() ? new LocalPath(authority, path).toString() : scheme + "://" + authority + path + query;
    }

    /** For messages: without the query, which may hold a signature. */
    @Override
    public String toString() {
        return new Location(scheme, authority, path, "").url();
    }
}
