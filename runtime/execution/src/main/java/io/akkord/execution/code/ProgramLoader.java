package io.akkord.execution.code;

import io.akkord.api.internal.OldData;
import io.akkord.api.internal.reference.ClassBytes;
import io.akkord.execution.allow.AllowList;
import io.akkord.execution.value.ValueCodec;
import io.akkord.execution.value.convert.Serializers;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The classes of one program on a worker. Its jars come before the worker's own, but for the JDK and what is {@link ProvidedClasses}. They
 * are fetched by the first thread that needs them: making a loader waits for no disk. Safe for use by several threads.
 */
final class ProgramLoader extends URLClassLoader {

    static {
        registerAsParallelCapable();
    }

    private final String hash;
    private final SharedCode shared;
    private final CodeStore kept;
    private final Object fetching = new Object();
    private volatile boolean fetched;

    /** Code that runs can call anything: a list would forbid it nothing. */
    final ValueCodec codec;

    final Resolvers resolvers;

    ProgramLoader(String hash, WorkerCode.Stores stores, ClassLoader worker, Serializers.Source serializers) {
        super(new URL[0], worker);
        this.hash = hash;
        this.shared = stores.shared();
        this.kept = stores.kept();
        this.codec = new ValueCodec(AllowList.everything(), this, serializers);
        this.resolvers = Resolvers.of(AllowList.everything(), this, codec);
    }

    /** All jars or none: a class of one that is missing would be taken from the next. Tried again after a failure. */
    void fetch() {
        // Setting variables loads classes, which leads here again.
        if (fetched || Thread.holdsLock(fetching)) {
            return;
        }
        synchronized (fetching) {
            if (!fetched) {
                jars().forEach(this::addURL);
                ShellVariable.restore(this, codec);
                fetched = true;
            }
        }
    }

    boolean isFetched() {
        return fetched;
    }

    private List<URL> jars() {
        try {
            List<URL> jars = new ArrayList<>();
            for (String jar : Files.readAllLines(kept.obtain(hash, shared))) {
                jars.add(kept.obtain(jar, shared).toUri().toURL());
            }
            return jars;
        } catch (IOException e) {
            throw new MissingProgramException(
                    e.getClass() == IOException.class
                            ? String.valueOf(e.getMessage())
                            : "it cannot be copied to " + kept + ": " + e,
                    e);
        }
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        fetch();
        synchronized (getClassLoadingLock(name)) {
            Class<?> loaded = findLoadedClass(name);
            if (loaded != null) {
                return loaded;
            }
            try {
                return (ProvidedClasses.isClass(name) ? getParent() : getPlatformClassLoader()).loadClass(name);
            } catch (ClassNotFoundException notProvided) {
                return findResource(name.replace('.', '/') + ".class") == null
                        ? getParent().loadClass(name)
                        : findClass(name);
            }
        }
    }

    /** A stored jar cannot be compiled again. Its files stay as they are, so its fingerprints do too. */
    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        byte[] relinked = OldData.find(OldCode.class)
                .flatMap(old -> ClassBytes.of(this, name).flatMap(file -> old.relink(file, this)))
                .orElse(null);
        return relinked == null ? super.findClass(name) : defineClass(name, relinked, 0, relinked.length);
    }

    @Override
    public @Nullable URL getResource(String name) {
        fetch();
        URL own = ProvidedClasses.isResource(name) ? null : findResource(name);
        return own == null ? super.getResource(name) : own;
    }

    /** The JDK's cache of jars would keep a file of each deployed version open for good. */
    @Override
    public @Nullable InputStream getResourceAsStream(String name) {
        URL resource = getResource(name);
        if (resource == null) {
            return null;
        }
        try {
            return open(resource);
        } catch (IOException | MissingProgramException unreadable) {
            return null;
        }
    }

    /** Copies the jars again if one was deleted from the cache while the program was loaded. */
    private InputStream open(URL resource) throws IOException {
        try {
            return ClassBytes.openUncached(resource);
        } catch (NoSuchFileException deleted) {
            jars();
            return ClassBytes.openUncached(resource);
        }
    }

    @Override
    public Enumeration<URL> getResources(String name) throws IOException {
        fetch();
        List<URL> all = Collections.list(findResources(name));
        // The caller opens these without the loader, which could then not replace a deleted jar.
        if (!all.isEmpty()
                && Stream.of(getURLs()).anyMatch(jar -> Files.notExists(Path.of(URI.create(jar.toString()))))) {
            try {
                jars();
            } catch (MissingProgramException e) {
                throw new IOException(e.getMessage(), e);
            }
        }
        all.addAll(
                ProvidedClasses.isResource(name) ? 0 : all.size(),
                Collections.list(getParent().getResources(name)));
        return Collections.enumeration(all);
    }
}
