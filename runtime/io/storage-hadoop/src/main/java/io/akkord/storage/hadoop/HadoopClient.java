package io.akkord.storage.hadoop;

import io.akkord.storage.internal.hdfs.HdfsClient;
import io.akkord.storage.internal.store.BlockStream;
import io.akkord.storage.internal.store.Entry;
import io.akkord.storage.internal.store.Location;
import io.akkord.storage.internal.store.Permissions;
import io.akkord.storage.internal.store.Retries;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.List;
import javax.security.sasl.SaslException;
import org.apache.hadoop.fs.FSDataInputStream;
import org.apache.hadoop.fs.FileStatus;
import org.apache.hadoop.fs.Options.Rename;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.fs.permission.FsPermission;
import org.apache.hadoop.hdfs.DistributedFileSystem;
import org.apache.hadoop.hdfs.protocol.HdfsFileStatus;
import org.apache.hadoop.ipc.RemoteException;
import org.apache.hadoop.security.AccessControlException;

/** Requests in Hadoop's own protocol. */
record HadoopClient(DistributedFileSystem files) implements HdfsClient {
    @Override
    public Entry stat(Location location) throws IOException {
        return entry(location, get(location, () -> files.getFileStatus(path(location))));
    }

    @Override
    public List<Entry> children(Location folder) throws IOException {
        return Arrays.stream(get(folder, () -> files.listStatus(path(folder))))
                .map(status -> entry(folder.withPath(status.getPath().toUri().getPath()), status))
                .toList();
    }

    @Override
    public InputStream open(Location file, long offset, long length) throws IOException {
        FSDataInputStream in = get(file, () -> files.open(path(file)));
        return new BlockStream() {
            private long position = offset;

            @Override
            protected int readSome(byte[] into, int at, int wanted) throws IOException {
                int count = get(file, () -> {
                    in.seek(position);
                    return in.read(into, at, wanted);
                });
                position += Math.max(0, count);
                return count;
            }

            @Override
            public void close() throws IOException {
                in.close();
            }
        };
    }

    @Override
    public void create(Location file, InputStream content, long size, boolean isPrivate) throws IOException {
        FsPermission mode = isPrivate ? new FsPermission((short) 0600) : FsPermission.getFileDefault();
        get(file, () -> {
            try (OutputStream out = files.createFile(path(file))
                    .overwrite(true)
                    .recursive()
                    .permission(mode)
                    .build()) {
                return content.transferTo(out);
            }
        });
    }

    @Override
    public void rename(Location from, Location to, boolean replace) throws IOException {
        run(to, () -> files.rename(path(from), path(to), replace ? Rename.OVERWRITE : Rename.NONE));
    }

    @Override
    public void makeFolders(Location folder) throws IOException {
        get(folder, () -> files.mkdirs(path(folder)));
    }

    @Override
    public Permissions permissions(Location location) throws IOException {
        FileStatus status = get(location, () -> files.getFileStatus(path(location)));
        return new Permissions(status.getPermission().toShort(), status.getOwner(), status.getGroup());
    }

    @Override
    public void setMode(Location location, int mode) throws IOException {
        run(location, () -> files.setPermission(path(location), new FsPermission((short) mode)));
    }

    @Override
    public void setGroup(Location location, String group) throws IOException {
        run(location, () -> files.setOwner(path(location), null, group));
    }

    @Override
    public void setOwner(Location location, String owner) throws IOException {
        run(location, () -> files.setOwner(path(location), owner, null));
    }

    @Override
    public void delete(Location location) throws IOException {
        get(location, () -> files.delete(path(location), true));
    }

    private void run(Location about, Retries.Action action) throws IOException {
        get(about, () -> {
            action.run();
            return true;
        });
    }

    private <T> T get(Location about, Retries.Call<T> call) throws IOException {
        try {
            return call.call();
        } catch (IOException | IllegalArgumentException e) {
            throw HdfsClient.failure(about, about.authority(), kind(e), String.valueOf(e.getMessage()));
        }
    }

    private static String kind(Exception failure) {
        // A login that fails is wrapped twice.
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof AccessControlException || cause instanceof SaslException) {
                return AccessControlException.class.getSimpleName();
            }
        }
        String name = failure instanceof RemoteException remote
                ? remote.getClassName()
                : failure.getClass().getName();
        return name.substring(name.lastIndexOf('.') + 1);
    }

    private static Path path(Location location) {
        return new Path(null, null, location.path().isEmpty() ? "/" : location.path());
    }

    private static Entry entry(Location location, FileStatus status) {
        long id = status instanceof HdfsFileStatus known ? known.getFileId() : 0;
        return status.isDirectory()
                ? Entry.folder(location)
                : HdfsClient.file(location, status.getLen(), id, status.getModificationTime());
    }
}
