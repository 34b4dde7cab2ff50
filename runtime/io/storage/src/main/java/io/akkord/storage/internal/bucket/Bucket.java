package io.akkord.storage.internal.bucket;

import io.akkord.api.internal.DaemonThreads;
import io.akkord.storage.internal.store.Entry;
import io.akkord.storage.internal.store.Location;
import io.akkord.storage.internal.store.Retries;
import io.akkord.storage.internal.store.Spool;
import io.akkord.storage.internal.store.Unavailable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.ref.Reference;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.opendal.ListOptions;
import org.apache.opendal.Metadata;
import org.apache.opendal.OpenDALException;
import org.apache.opendal.Operator;
import org.apache.opendal.WriteOptions;

/** Single requests to a bucket. Each can be interrupted and has a time limit, neither of which OpenDAL has. */
final class Bucket {
    /** Below this rate a transfer counts as failed. */
    private static final long SLOWEST_BYTES_PER_SECOND = 256 << 10;
    /** S3 takes 10,000. */
    private static final int MOST_PARTS = 9_000;
    /** A listing is one call, however many pages it has. */
    private static final int LISTING_TIMEOUTS = 10;

    private final Service service;
    private final Duration timeout;

    Bucket(Service service, Duration timeout) throws IOException {
        this.service = service;
        this.timeout = timeout;
        // This makes no request, but reports a missing library or a wrong option.
        operators(service.options());
    }

    private Operators operators() throws IOException {
        return operators(service.withCurrentKeys().options());
    }

    private Operators operators(Map<String, String> options) throws IOException {
        try {
            return Operators.of(service, options);
        } catch (OpenDALException e) {
            String why = String.valueOf(e.getMessage()).lines().findFirst().orElse("");
            throw new IOException(service + " cannot be used: " + service.withoutSecrets(why));
        }
    }

    Optional<Entry> head(Location file) throws IOException {
        Optional<S3Reader> reader = file.hasEmptyName() ? S3Reader.of(service, timeout) : Optional.empty();
        if (file.hasEmptyName() && reader.isEmpty()) {
            return list(file.parent(), file.name(), false).stream()
                    .filter(listed -> !listed.isFolder() && listed.location().equals(file))
                    .findFirst();
        }
        try {
            return reader.isPresent()
                    ? reader.get().head(file)
                    : find(file, key(file), service.rights().read()).map(found -> entry(file, found));
        } catch (FileSystemException e) {
            throw e instanceof AccessDeniedException ? e : explained(file, e);
        }
    }

    /** The answer to a HEAD request has no body, so this asks for the cause of its failure with a GET request. */
    IOException explained(Location file, FileSystemException failure) throws IOException {
        try {
            readAnyVersion(file, 0, 1);
            return failure;
        } catch (FileSystemException | Unavailable e) {
            return e instanceof NoSuchFileException || file.hasEmptyName() ? failure : e;
        }
    }

    /** Fails only if the server is away: who may write need not be allowed to read. */
    void awaitAnswer(Location file) throws IOException {
        try {
            head(file);
        } catch (AccessDeniedException e) {
            // That is an answer.
        }
    }

    Optional<Instant> lastModified(Location file) throws IOException {
        return find(file, key(file), service.rights().read()).map(found -> found.lastModified);
    }

    boolean hasFolder(Location folder) throws IOException {
        return folder.hasEmptyName()
                ? !list(folder, "", true).isEmpty()
                : find(folder, key(folder) + "/", service.rights().list()).isPresent();
    }

    /** Lists the keys that begin with a folder and a prefix. The result may be recursive even if that is not asked for. */
    List<Entry> list(Location folder, String prefix, boolean recursive) throws IOException {
        String wanted = folder.path() + "/" + prefix;
        // OpenDAL would merge slashes and strip blanks, so it gets only the part before them.
        String asked = wanted.replaceFirst("(?sU)(?<=/)/.*|\\s+$", "");
        ListOptions options = ListOptions.builder()
                .recursive(recursive || folder.hasEmptyName())
                .build();
        Location root = folder.withPath("");
        return query(
                        plain -> plain.list(asked, options),
                        new Refusal(service, folder, service.rights().list()),
                        timeout.multipliedBy(LISTING_TIMEOUTS))
                .stream()
                .filter(listed -> !listed.path.equals("/") && ("/" + listed.path).startsWith(wanted))
                .map(listed -> listed.path.endsWith("/")
                        ? Entry.folder(root.child(listed.path.substring(0, listed.path.length() - 1)))
                        : entry(root.child(listed.path), listed.metadata))
                .toList();
    }

    private static Entry entry(Location location, Metadata found) {
        // Listings of some servers leave out the quotes, and the fractions of a second.
        String version = found.etag != null
                ? found.etag.replace("\"", "")
                : Objects.toString(found.lastModified).replaceFirst("\\.\\d+", "");
        return Entry.file(location, found.contentLength, version);
    }

    /** Reads a range of one version. OpenDAL's reads neither take nor tell a version, so they need a second request. */
    byte[] read(Entry file, long offset, int length) throws IOException {
        Optional<S3Reader> reader = S3Reader.of(service, timeout);
        Optional<byte[]> checked = reader.isPresent() ? reader.get().read(file, offset, length) : Optional.empty();
        if (checked.isPresent()) {
            return checked.get();
        }
        byte[] bytes;
        try {
            bytes = readAnyVersion(file.location(), offset, length);
        } catch (FileSystemException e) {
            throw e instanceof AccessDeniedException || isUnchanged(file) ? e : file.changed();
        }
        if (!isUnchanged(file)) {
            throw file.changed();
        }
        return bytes;
    }

    private boolean isUnchanged(Entry file) throws IOException {
        return head(file.location()).equals(Optional.of(file));
    }

    byte[] readAnyVersion(Location file, long offset, int length) throws IOException {
        String key = key(file);
        return query(
                plain -> plain.read(key, offset, length),
                new Refusal(service, file, service.rights().read()),
                timeFor(length));
    }

    void put(Location file, byte[] bytes, boolean replace) throws IOException {
        WriteOptions options = WriteOptions.builder().ifNotExists(!replace).build();
        String key = key(file);
        change(plain -> plain.write(key, bytes, options), writing(file), timeFor(bytes.length));
    }

    boolean canPutIfUnchanged() throws IOException {
        return operators().plain.info.fullCapability.writeWithIfMatch;
    }

    void putIfUnchanged(Entry seen, byte[] bytes) throws IOException {
        WriteOptions options =
                WriteOptions.builder().ifMatch('"' + seen.version() + '"').build();
        String key = key(seen.location());
        change(plain -> plain.write(key, bytes, options), writing(seen.location()), timeFor(bytes.length));
    }

    /**
     * After a failure the stream is left open: it cannot be aborted, and closing would publish what it has.
     *
     * @param mayComplete is asked when all parts are sent, and its answer is returned
     */
    boolean putByParts(Location file, Spool content, Retries.Call<Boolean> mayComplete) throws IOException {
        int partBytes = Math.toIntExact(Math.max(Spool.MEMORY_BYTES, content.size() / MOST_PARTS));
        String key = key(file);
        Operators operators = operators();
        OutputStream out = aside(operators, file, 0, () -> operators.forParts.createOutputStream(key, partBytes));
        InputStream in = content.rewind();
        for (long sent = 0; sent < content.size(); sent += partBytes) {
            byte[] part = in.readNBytes(partBytes);
            aside(operators, file, partBytes, () -> {
                out.write(part);
                return out;
            });
        }
        return mayComplete.call()
                && aside(operators, file, 2L * partBytes, () -> {
                    out.close();
                    return true;
                });
    }

    void copy(Entry file, Location to) throws IOException {
        String source = key(file.location());
        String target = key(to);
        change(plain -> plain.copy(source, target), writing(to), timeFor(file.size()));
    }

    void delete(Location file) throws IOException {
        String key = key(file);
        change(plain -> plain.delete(key), deleting(file), timeout);
    }

    void deleteBelow(Location folder) throws IOException {
        String prefix = key(folder) + "/";
        change(plain -> plain.removeAll(prefix), deleting(folder), timeout.multipliedBy(LISTING_TIMEOUTS));
    }

    private Optional<Metadata> find(Location location, String key, String right) throws IOException {
        try {
            return Optional.of(query(plain -> plain.stat(key), new Refusal(service, location, right), timeout));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        }
    }

    private <T> T aside(Operators used, Location file, long bytes, Callable<T> blocking) throws IOException {
        return await(used, blocking, writing(file), timeFor(bytes));
    }

    private <T> T query(Function<Operator, T> call, Refusal refusal, Duration limit) throws IOException {
        Operators used = operators();
        return await(used, () -> call.apply(used.plain), refusal, limit);
    }

    private void change(Consumer<Operator> call, Refusal refusal, Duration limit) throws IOException {
        Operators used = operators();
        await(used, Executors.callable(() -> call.accept(used.plain)), refusal, limit);
    }

    /** A call that is given up keeps its thread until the server answers or the connection breaks. */
    private <T> T await(Operators used, Callable<T> blocking, Refusal refusal, Duration limit) throws IOException {
        FutureTask<T> answer = new FutureTask<>(() -> {
            try {
                return blocking.call();
            } finally {
                Reference.reachabilityFence(used);
            }
        });
        DaemonThreads.start("akkord-bucket-request", answer);
        try {
            return answer.get(limit.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            throw Retries.interrupted(refusal.location());
        } catch (TimeoutException e) {
            throw new Unavailable(service.server(), "no answer in " + limit.toSeconds() + " s");
        } catch (ExecutionException e) {
            throw e.getCause() instanceof OpenDALException told
                    ? refusal.of(told)
                    : new IOException(refusal.location() + ": " + e.getCause(), e.getCause());
        }
    }

    private Refusal writing(Location file) {
        return new Refusal(service, file, service.rights().write());
    }

    private Refusal deleting(Location file) {
        return new Refusal(service, file, service.rights().delete());
    }

    private Duration timeFor(long bytes) {
        return timeout.plusSeconds(bytes / SLOWEST_BYTES_PER_SECOND);
    }

    /** OpenDAL strips a key and merges its slashes, and so would reach another object. */
    private static String key(Location location) throws IOException {
        if (location.path().matches("(?sU).*\\s")) {
            throw new FileSystemException(
                    "'" + location + "'", null, "a name in a bucket cannot end with a space; rename it");
        }
        if (location.hasEmptyName()) {
            throw new FileSystemException(
                    location.toString(),
                    null,
                    "has two slashes in a row. Such a key cannot be written or deleted, and it can be read only from S3"
                            + " without a proxy; write single slashes, or rename it");
        }
        return location.path();
    }
}
