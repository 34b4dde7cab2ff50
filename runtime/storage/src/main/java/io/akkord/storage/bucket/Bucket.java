package io.akkord.storage.bucket;

import io.akkord.storage.store.Location;
import io.akkord.storage.store.Retries;
import io.akkord.storage.store.Spool;
import io.akkord.storage.store.Unavailable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.opendal.AsyncOperator;
import org.apache.opendal.Entry;
import org.apache.opendal.Metadata;
import org.apache.opendal.OpenDALException;
import org.apache.opendal.Operator;
import org.apache.opendal.WriteOptions;
import org.apache.opendal.layer.RetryLayer;

/** Single requests to a bucket. Each can be interrupted and has a time limit, neither of which OpenDAL has. */
final class Bucket {
    /** Below this rate a transfer counts as failed. */
    private static final long SLOWEST_BYTES_PER_SECOND = 256 << 10;
    /** S3 takes 10,000. */
    private static final int MOST_PARTS = 9_000;
    /** A listing is one call, however many pages it has. */
    private static final int LISTING_TIMEOUTS = 10;

    private static final Map<Service, Operators> OPEN = new ConcurrentHashMap<>();

    /** Only the blocking one writes by parts, and only it can repeat a single part. */
    private record Operators(AsyncOperator plain, Operator forParts) {
        static Operators of(Service service) {
            AsyncOperator plain = AsyncOperator.of(service.kind(), service.options());
            return new Operators(
                    plain, plain.layer(RetryLayer.builder().build()).blocking());
        }
    }

    private final Service service;
    private final Operators operators;
    private final Duration timeout;

    Bucket(Service service, Duration timeout) throws IOException {
        this.service = service;
        this.timeout = timeout;
        try {
            this.operators = OPEN.computeIfAbsent(service, Operators::of);
        } catch (OpenDALException e) {
            String why = String.valueOf(e.getMessage()).lines().findFirst().orElse("");
            throw new IOException(service + " cannot be used: " + service.withoutSecrets(why));
        }
    }

    Optional<Metadata> head(Location file) throws IOException {
        return find(file, key(file), service.rights().read());
    }

    /** Fails only if the server is away: who may write need not be allowed to read. */
    void awaitAnswer(Location file) throws IOException {
        try {
            head(file);
        } catch (AccessDeniedException e) {
            // That is an answer.
        }
    }

    boolean hasFolder(Location folder) throws IOException {
        return find(folder, key(folder) + "/", service.rights().list()).isPresent();
    }

    List<Entry> list(Location folder) throws IOException {
        return await(
                operators.plain.list(key(folder) + "/"),
                new Refusal(service, folder, service.rights().list()),
                timeout.multipliedBy(LISTING_TIMEOUTS));
    }

    byte[] read(Location file, long offset, int length) throws IOException {
        return await(
                operators.plain.read(key(file), offset, length),
                new Refusal(service, file, service.rights().read()),
                timeFor(length));
    }

    void put(Location file, byte[] bytes, boolean replace) throws IOException {
        WriteOptions options = WriteOptions.builder().ifNotExists(!replace).build();
        await(operators.plain.write(key(file), bytes, options), writing(file), timeFor(bytes.length));
    }

    /** After a failure the stream is left open: it cannot be aborted, and closing would publish what it has. */
    void putByParts(Location file, Spool content) throws IOException {
        int partBytes = Math.toIntExact(Math.max(Spool.MEMORY_BYTES, content.size() / MOST_PARTS));
        String key = key(file);
        OutputStream out = aside(file, 0, () -> operators.forParts.createOutputStream(key, partBytes));
        InputStream in = content.rewind();
        for (long sent = 0; sent < content.size(); sent += partBytes) {
            byte[] part = in.readNBytes(partBytes);
            aside(file, partBytes, () -> {
                out.write(part);
                return out;
            });
        }
        aside(file, 2L * partBytes, () -> {
            out.close();
            return out;
        });
    }

    void delete(Location file) throws IOException {
        await(operators.plain.delete(key(file)), deleting(file), timeout);
    }

    void deleteBelow(Location folder) throws IOException {
        await(operators.plain.removeAll(key(folder) + "/"), deleting(folder), timeout.multipliedBy(LISTING_TIMEOUTS));
    }

    private Optional<Metadata> find(Location location, String key, String right) throws IOException {
        try {
            return Optional.of(await(operators.plain.stat(key), new Refusal(service, location, right), timeout));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        }
    }

    private <T> T aside(Location file, long bytes, Callable<T> blocking) throws IOException {
        FutureTask<T> call = new FutureTask<>(blocking);
        Thread thread = new Thread(call, "akkord-upload");
        thread.setDaemon(true);
        thread.start();
        return await(call, writing(file), timeFor(bytes));
    }

    private <T> T await(Future<T> answer, Refusal refusal, Duration limit) throws IOException {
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

    /** OpenDAL strips a key, and so would reach another object. */
    private static String key(Location location) throws IOException {
        if (location.path().matches("(?sU).*\\s")) {
            throw new FileSystemException(
                    "'" + location + "'", null, "a name in a bucket cannot end with a blank; rename it");
        }
        return location.path();
    }
}
