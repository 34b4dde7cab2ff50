package io.akkord.execution.code;

import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Where class loaders have their classes. */
public final class ClassPath {

    private ClassPath() {}

    /**
     * The class path with which another JVM of this machine sees what a loader sees.
     *
     * @param store gets the jars that are inside of others
     */
    public static String of(ClassLoader loader, CodeStore store) throws IOException {
        List<String> entries = new ArrayList<>();
        for (URL url : entries(loader, each -> false)) {
            Optional<NestedEntry> nested = NestedEntry.of(url);
            if (nested.isEmpty()) {
                entries.add(pathOf(url).toString());
                continue;
            }
            Optional<CodeFile> jar = nested.get().asJar();
            if (jar.isPresent()) {
                entries.add(store.put(jar.get()).toString());
            }
        }
        return String.join(File.pathSeparator, entries);
    }

    /**
     * Jars and folders, in the order in which they are looked into; without jars that are there for those inside of them.
     *
     * @param isLast a loader whose parents are left out
     */
    @SuppressWarnings("ReferenceEquality")
    static List<URL> entries(ClassLoader loader, Predicate<ClassLoader> isLast) throws IOException {
        List<URL> all = new ArrayList<>();
        Set<Path> outer = new HashSet<>();
        for (ClassLoader each = loader;
                each != null && each != ClassLoader.getPlatformClassLoader();
                each = isLast.test(each) ? null : each.getParent()) {
            int place = 0;
            for (URL url : ownEntries(each)) {
                Optional<NestedEntry> nested = NestedEntry.of(url);
                if (nested.isPresent()) {
                    outer.add(real(nested.get().outer()));
                }
                if (nested.isPresent() || !outer.contains(real(pathOf(url)))) {
                    all.add(place++, url);
                }
            }
        }
        return all;
    }

    @SuppressWarnings("ReferenceEquality")
    private static List<URL> ownEntries(ClassLoader loader) throws IOException {
        if (loader instanceof URLClassLoader listed) {
            return List.of(listed.getURLs());
        }
        if (SourceClasses.isOf(loader)) {
            return List.of();
        }
        if (loader != ClassLoader.getSystemClassLoader()) {
            throw new IOException("its class loader " + loader.getClass().getName()
                    + " does not expose the location of its classes; start it from a class path");
        }
        List<URL> entries = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path", "").split(File.pathSeparator, -1)) {
            entries.add(Path.of(entry).toUri().toURL());
        }
        return entries;
    }

    private static Path real(Path path) throws IOException {
        return Files.exists(path) ? path.toRealPath() : path;
    }

    static Path pathOf(URL url) throws IOException {
        if (!url.getProtocol().equals("file")) {
            throw new IOException(
                    url + " is not a plain jar or directory; unpack the program and start it from a class path");
        }
        try {
            return Path.of(url.toURI());
        } catch (URISyntaxException | IllegalArgumentException unescaped) {
            return Path.of(url.getPath());
        }
    }
}
