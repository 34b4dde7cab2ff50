package io.akkord.storage.internal.web;

import io.akkord.storage.internal.store.Entry;
import io.akkord.storage.internal.store.Guard;
import io.akkord.storage.internal.store.Location;
import io.akkord.storage.internal.store.ResumingStream;
import io.akkord.storage.internal.store.Retries;
import io.akkord.storage.internal.store.Store;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Single files on web servers, to read. A version is the ETag, else the time of the last change, else a hash of the
 * content, which is then {@linkplain Downloads kept}. It asks by GET alone, as signed URLs refuse HEAD.
 */
public record WebStore(Guard guard, Retries retries, Duration timeout) implements Store {
    private static final int MOST_REDIRECTS = 10;
    private static final Pattern RANGE = Pattern.compile("bytes (\\d{1,18})-\\d+/(\\d{1,18}|\\*)");
    private static final String TAG = "ETag";
    private static final String TIME = "Last-Modified";
    private static final Downloads DOWNLOADS = new Downloads();

    /** A younger time may be that of the answer, or may stay through another change. */
    private static final long SETTLED_MILLIS = 2_000;

    @Override
    public Optional<Entry> stat(Location file) throws IOException {
        return retries.read("requesting", file, () -> {
            try (Exchange first = get(file, "bytes=0-0")) {
                if (isMissing(first)) {
                    return Optional.empty();
                }
                Optional<String> version = version(first);
                if (version.isPresent() && size(first) >= 0) {
                    return Optional.of(Entry.file(file, size(first), version.get()));
                }
                if (first.status() == 200) {
                    return Optional.of(closed(DOWNLOADS.keep(file, first)));
                }
            }
            try (Exchange whole = get(file, "")) {
                return isMissing(whole) ? Optional.empty() : Optional.of(closed(DOWNLOADS.keep(file, whole)));
            }
        });
    }

    @Override
    public InputStream open(Entry file, long offset, long length) throws IOException {
        if (!Downloads.isVersionOf(file)) {
            return new ResumingStream(file, offset, position -> request(file, position, offset + length), retries);
        }
        Optional<Downloads.Copy> kept = DOWNLOADS.open(file);
        return Channels.newInputStream(
                (kept.isPresent() ? kept.get() : downloadAgain(file)).content().position(offset));
    }

    private Downloads.Copy downloadAgain(Entry file) throws IOException {
        Downloads.Copy copy = retries.read("requesting", file.location(), () -> {
            try (Exchange whole = get(file.location(), "")) {
                if (isMissing(whole)) {
                    throw file.changed();
                }
                return DOWNLOADS.keep(file.location(), whole);
            }
        });
        if (!copy.file().equals(file)) {
            copy.content().close();
            throw new FileSystemException(
                    file.location().toString(),
                    null,
                    "was changed after it had been downloaded for planning. If the server answers differently each"
                            + " time, only the process that downloaded it can read it; copy it to a"
                            + " directory or a bucket first");
        }
        return copy;
    }

    private static Entry closed(Downloads.Copy copy) throws IOException {
        copy.content().close();
        return copy.file();
    }

    @Override
    public boolean readsOneVersion() {
        return true;
    }

    @Override
    public void requireUnchanged(Entry file) throws IOException {
        // A hash is always that of a whole answer, whatever else the server tells by now.
        if (Downloads.isVersionOf(file)) {
            downloadAgain(file).content().close();
        } else {
            Store.super.requireUnchanged(file);
        }
    }

    @Override
    public List<Entry> children(Location folder) throws IOException {
        throw new FileSystemException(
                folder.toString(), null, "directories on the web cannot be listed; name each file");
    }

    @Override
    public boolean write(Location file, Bytes bytes, boolean replace) throws IOException {
        throw readOnly(file);
    }

    @Override
    public void delete(Location location) throws IOException {
        throw readOnly(location);
    }

    /** Whether the file had to be downloaded to learn its version. */
    public static boolean isDownloaded(Entry file) {
        return Downloads.isVersionOf(file);
    }

    public static IOException readOnly(Location location) {
        return new AccessDeniedException(
                location.toString(), null, "files on the web are read-only; write to a directory, a bucket or HDFS");
    }

    private InputStream request(Entry file, long position, long end) throws IOException {
        Exchange answer = get(file.location(), "bytes=" + position + "-" + (end - 1));
        try {
            if (!isOf(file, answer)) {
                throw file.changed();
            }
            // A server without ranges sends all.
            answer.skipNBytes(position - start(file, answer, position));
            return answer;
        } catch (IOException e) {
            answer.close();
            throw e instanceof EOFException ? file.changed() : e;
        }
    }

    private static long start(Entry file, Exchange answer, long wanted) throws IOException {
        if (answer.status() == 200) {
            return 0;
        }
        Matcher range = RANGE.matcher(answer.header("Content-Range"));
        if (!range.matches() || Long.parseLong(range.group(1)) > wanted) {
            throw new FileSystemException(
                    file.location().toString(),
                    null,
                    answer.server() + " sent the range '" + answer.header("Content-Range") + "' for one from "
                            + wanted);
        }
        return Long.parseLong(range.group(1));
    }

    private static boolean isOf(Entry file, Exchange answer) {
        boolean sameVersion = List.of(told(answer, TAG), told(answer, TIME)).contains(file.version());
        return answer.status() < 300 && sameVersion && (size(answer) < 0 || size(answer) == file.size());
    }

    private static Optional<String> version(Exchange answer) {
        if (!answer.header(TAG).isEmpty() && !answer.header(TAG).startsWith("W/")) {
            return Optional.of(told(answer, TAG));
        }
        long changed = answer.time(TIME);
        return changed > 0 && changed + SETTLED_MILLIS <= answer.time("Date")
                ? Optional.of(told(answer, TIME))
                : Optional.empty();
    }

    private static String told(Exchange answer, String header) {
        return header + ": " + answer.header(header);
    }

    /** Of the whole file; -1 if it is not told. */
    private static long size(Exchange answer) {
        Matcher range = RANGE.matcher(answer.header("Content-Range"));
        if (answer.status() == 206 && range.matches() && !range.group(2).equals("*")) {
            return Long.parseLong(range.group(2));
        }
        return answer.status() == 200 ? answer.length() : -1;
    }

    private static boolean isMissing(Exchange answer) {
        return answer.status() == 404 || answer.status() == 410;
    }

    /** The answer behind all redirects: with content, or that the file or the range is missing. */
    private Exchange get(Location file, String range) throws IOException {
        Location next = file;
        for (int redirects = 0; redirects <= MOST_REDIRECTS; redirects++) {
            Exchange answer = new Exchange(file, "GET", SignedUrls.original(guard.check(next)), timeout);
            int status = (range.isEmpty() ? answer : answer.with("Range", range))
                    .send()
                    .status();
            if (status == 200 || isMissing(answer) || (!range.isEmpty() && (status == 206 || status == 416))) {
                return answer;
            }
            answer.close();
            if (status == 401 || status == 403) {
                throw new AccessDeniedException(
                        file.toString(), null, answer.server() + " denies read access: HTTP " + status);
            }
            next = Location.of(answer.redirect().orElseThrow(answer::refusal));
        }
        throw new FileSystemException(file.toString(), null, "has more than " + MOST_REDIRECTS + " redirects");
    }
}
