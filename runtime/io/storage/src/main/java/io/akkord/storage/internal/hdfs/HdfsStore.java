package io.akkord.storage.internal.hdfs;

import io.akkord.storage.internal.store.AccessPoints;
import io.akkord.storage.internal.store.Entry;
import io.akkord.storage.internal.store.Location;
import io.akkord.storage.internal.store.Permissions;
import io.akkord.storage.internal.store.RenamingStore;
import io.akkord.storage.internal.store.ResumingStream;
import io.akkord.storage.internal.store.Retries;
import io.akkord.storage.internal.store.Spool;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;

/** HDFS by any client. A file is written under a hidden name and renamed; a version is its number and time. */
public record HdfsStore(HdfsClient client, Retries retries) implements RenamingStore {
    @Override
    public Optional<Entry> stat(Location location) throws IOException {
        try {
            return Optional.of(retries.read("looking up", location, () -> client.stat(location)));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        }
    }

    @Override
    public Optional<Instant> lastModified(Entry file) {
        String version = file.version();
        return Optional.of(Instant.ofEpochMilli(Long.parseLong(version.substring(version.indexOf('@') + 1))));
    }

    @Override
    public List<Entry> children(Location folder) throws IOException {
        try {
            // A file is listed as its own content.
            return retries.read("listing", folder, () -> client.children(folder)).stream()
                    .filter(child -> !child.location().equals(folder))
                    .toList();
        } catch (NoSuchFileException e) {
            return List.of();
        }
    }

    @Override
    public InputStream open(Entry file, long offset, long length) {
        AtomicInteger tries = new AtomicInteger();
        ResumingStream.Opener opener = position -> {
            if (tries.getAndIncrement() > 0) {
                requireUnchanged(file);
            }
            return client.open(file.location(), position, offset + length - position);
        };
        return new ResumingStream(file, offset, opener, retries);
    }

    @Override
    public boolean write(Location file, Bytes bytes, boolean replace) throws IOException {
        Optional<Permissions> kept = replace ? permissions(file) : Optional.empty();
        Location draft;
        try (Spool content = Spool.of(bytes)) {
            draft = retries.read("uploading a draft of", file, () -> draft(file, content, kept.isPresent()));
        }
        try {
            if (kept.isPresent()) {
                kept.get().applyTo(this, draft);
            }
            rename(draft, file, replace);
            return true;
        } catch (FileAlreadyExistsException e) {
            delete(draft);
            return false;
        } catch (IOException e) {
            throw discard(draft, e);
        }
    }

    /** Each try has a name of its own: a data node may still be writing for the last. */
    private Location draft(Location file, Spool content, boolean isPrivate) throws IOException {
        Location draft = file.parent().resolve("." + UUID.randomUUID() + ".tmp");
        try {
            client.create(draft, content.rewind(), content.size(), isPrivate);
            return draft;
        } catch (IOException e) {
            throw discard(draft, e);
        }
    }

    private IOException discard(Location draft, IOException failure) {
        try {
            client.delete(draft);
        } catch (IOException e) {
            failure.addSuppressed(e);
        }
        return failure;
    }

    @Override
    public void rename(Location from, Location to) throws IOException {
        rename(from, to, false);
    }

    private void rename(Location from, Location to, boolean replace) throws IOException {
        try {
            retries.write(AccessPoints.renaming(from), to, () -> client.rename(from, to, replace));
        } catch (NoSuchFileException e) {
            // An earlier try, also one that the client has made by itself, may have done it, and its answer was lost.
            if (stat(from).isPresent() || stat(to).isEmpty()) {
                throw e;
            }
        }
    }

    @Override
    public void makeFolders(Location folder) throws IOException {
        retries.write("creating", folder, () -> client.makeFolders(folder));
    }

    @Override
    public Optional<Permissions> permissions(Location location) throws IOException {
        try {
            return Optional.of(retries.read("looking up", location, () -> client.permissions(location)));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        }
    }

    @Override
    public void setMode(Location location, int mode) throws IOException {
        retries.write("setting the permissions of", location, () -> client.setMode(location, mode));
    }

    @Override
    public void setGroup(Location location, String group) throws IOException {
        retries.write("setting the permissions of", location, () -> client.setGroup(location, group));
    }

    @Override
    public void setOwner(Location location, String owner) throws IOException {
        retries.write("setting the permissions of", location, () -> client.setOwner(location, owner));
    }

    @Override
    public void delete(Location location) throws IOException {
        retries.write("deleting", location, () -> client.delete(location));
    }
}
