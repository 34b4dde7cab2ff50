package io.akkord.api.internal.reference;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.JarURLConnection;
import java.net.URI;
import java.net.URL;
import java.net.URLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.stream.Stream;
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
     * Reads the class files of a package and its subpackages, or those of the unnamed package alone.
     *
     * @param member a class whose loader is asked for the package. Its own jar is read even if that lists no directories
     * @throws UnreadableClassError if there is a file that cannot be read now
     */
    public static void forEachIn(Class<?> member, String tree, Consumer<byte[]> reader) {
        String directory = tree.isEmpty() ? "" : tree.replace('.', '/') + "/";
        try {
            for (URL location : locationsOf(member, directory)) {
                read(location, directory, reader);
            }
        } catch (IOException e) {
            throw new UnreadableClassError(directory, e, () -> forEachIn(member, tree, _ -> {}));
        }
    }

    private static Collection<URL> locationsOf(Class<?> member, String directory) throws IOException {
        Map<String, URL> locations = new LinkedHashMap<>();
        ClassLoader loader = member.getClassLoader();
        for (URL location : Collections.list(loader.getResources(directory))) {
            locations.put(location.toString(), location);
        }
        URL own = loader.getResource(member.getName().replace('.', '/') + ".class");
        if (own != null && own.getProtocol().equals("jar")) {
            String root = own.toString().substring(0, own.toString().lastIndexOf("!/") + 2);
            locations.putIfAbsent(root + directory, own);
        }
        return locations.values();
    }

    private static void read(URL location, String directory, Consumer<byte[]> reader) throws IOException {
        if (location.getProtocol().equals("file")) {
            readFolder(Path.of(URI.create(location.toString())), directory.isEmpty() ? 1 : Integer.MAX_VALUE, reader);
        } else if (location.openConnection() instanceof JarURLConnection connection) {
            connection.setUseCaches(false);
            try (JarFile jar = connection.getJarFile()) {
                for (JarEntry entry : Collections.list(jar.entries())) {
                    String name = entry.getName();
                    if (name.endsWith(".class")
                            && (directory.isEmpty() ? !name.contains("/") : name.startsWith(directory))) {
                        try (InputStream in = jar.getInputStream(entry)) {
                            reader.accept(in.readAllBytes());
                        }
                    }
                }
            }
        }
    }

    private static void readFolder(Path folder, int depth, Consumer<byte[]> reader) throws IOException {
        try (Stream<Path> files = Files.walk(folder, depth)) {
            for (Path file :
                    files.filter(each -> each.toString().endsWith(".class")).toList()) {
                reader.accept(Files.readAllBytes(file));
            }
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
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
