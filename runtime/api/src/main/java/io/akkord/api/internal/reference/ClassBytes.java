package io.akkord.api.internal.reference;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLConnection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads class files and resources. Unlike a class loader, it distinguishes a missing file from an I/O error. */
public final class ClassBytes {

    private ClassBytes() {}

    /**
     * Returns the file of the class with this binary or internal name, or nothing if the loader has none.
     *
     * @throws UnreadableClassError if there is a file that cannot be read now
     */
    public static Optional<byte[]> of(@Nullable ClassLoader loader, String name) {
        return loader == null ? Optional.empty() : first(loader, name.replace('.', '/') + ".class");
    }

    private static Optional<byte[]> first(ClassLoader loader, String file) {
        try (InputStream in = open(loader, file)) {
            return in == null ? Optional.empty() : Optional.of(in.readAllBytes());
        } catch (IOException e) {
            throw new UnreadableClassError(file, e, () -> first(loader, file));
        }
    }

    /**
     * Returns all resources with this path by their locations, in the order of the loader.
     *
     * @throws UnreadableClassError if there is a file that cannot be read now
     */
    public static Map<String, byte[]> ofResources(ClassLoader loader, String file) {
        Map<String, byte[]> found = new LinkedHashMap<>();
        try {
            for (URL location : Collections.list(loader.getResources(file))) {
                try (InputStream in = openUncached(location)) {
                    found.put(location.toString(), in.readAllBytes());
                }
            }
        } catch (IOException e) {
            throw new UnreadableClassError(file, e, () -> ofResources(loader, file));
        }
        return found;
    }

    /**
     * Loads a class without initializing it.
     *
     * @throws UnreadableClassError if there is a file that cannot be read now
     */
    public static Class<?> load(ClassLoader loader, String name) throws ClassNotFoundException {
        try {
            return Class.forName(name, false, loader);
        } catch (ClassNotFoundException missing) {
            if (of(loader, name).isEmpty()) {
                throw missing;
            }
            return Class.forName(name, false, loader);
        }
    }

    private static @Nullable InputStream open(ClassLoader loader, String file) throws IOException {
        InputStream in = loader.getResourceAsStream(file);
        URL location = in == null ? loader.getResource(file) : null;
        return location == null ? in : openUncached(location);
    }

    /** Opens a resource without the JDK's cache of jars, which would keep the jar open after its program has ended. */
    public static InputStream openUncached(URL location) throws IOException {
        URLConnection connection = location.openConnection();
        connection.setUseCaches(false);
        return connection.getInputStream();
    }
}
