package io.akkord.storage.internal.hdfs;

import io.akkord.storage.internal.store.Entry;
import io.akkord.storage.internal.store.Location;
import io.akkord.storage.internal.store.Permissions;
import io.akkord.storage.internal.store.Unavailable;
import io.akkord.storage.internal.store.Variables;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.util.List;

/** Single requests to HDFS, which {@link HdfsStore} repeats. They fail as {@link #failure} says. */
public interface HdfsClient {
    /** A service: one that is on the class path serves {@code hdfs:} in place of WebHDFS. */
    interface Provider {
        HdfsClient connect(Location location, Variables variables) throws IOException;
    }

    Entry stat(Location location) throws IOException;

    List<Entry> children(Location folder) throws IOException;

    InputStream open(Location file, long offset, long length) throws IOException;

    /**
     * In place of a file that is there, and with its folders; others see it while it grows.
     *
     * @param isPrivate whether only its owner may read it
     */
    void create(Location file, InputStream content, long size, boolean isPrivate) throws IOException;

    Permissions permissions(Location location) throws IOException;

    void setMode(Location location, int mode) throws IOException;

    void setGroup(Location location, String group) throws IOException;

    void setOwner(Location location, String owner) throws IOException;

    void rename(Location from, Location to, boolean replace) throws IOException;

    void makeFolders(Location folder) throws IOException;

    void delete(Location location) throws IOException;

    /** The same from every client. */
    static Entry file(Location location, long size, long id, long changedMillis) {
        return Entry.file(location, size, id + "@" + changedMillis);
    }

    /** @param exception the simple name of what Hadoop threw */
    static IOException failure(Location about, String server, String exception, String message) {
        String file = about.toString();
        String why = message.lines().findFirst().orElse(exception);
        return switch (exception) {
            case "FileNotFoundException" -> new NoSuchFileException(file, null, "no such file");
            case "FileAlreadyExistsException" -> new FileAlreadyExistsException(file, null, why);
            case "AccessControlException", "SecurityException", "AuthorizationException" ->
                new AccessDeniedException(file, null, server + " rejects the request: " + why);
            default ->
                exception.matches("(Parent|Path|Invalid|Illegal|Unsupported|Unknown).*|.*Quota.*")
                                || why.contains("must both be directories")
                        ? new FileSystemException(file, null, server + " rejects the request: " + why)
                        : new Unavailable(server, why);
        };
    }
}
