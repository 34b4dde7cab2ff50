package io.akkord.execution.code;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipException;

/** Collects the jars of a program, in the order in which its class loaders look into them. One thread. */
public final class ProgramFiles {

    /** The name of a class loader that has a whole program: its parents have nothing but Akkord as it is installed. */
    public static final String OVER_AKKORD = "akkord-user";

    /** Their hashes fit into one message. */
    private static final int MOST_JARS = 3000;

    private final List<CodeFile> jars = new ArrayList<>();
    private final Set<Path> seen = new HashSet<>();
    private final InstalledJars installed = new InstalledJars();

    private ProgramFiles() {}

    /**
     * The jars, and last their list, whose hash is that of the program.
     *
     * @throws IOException saying why the program cannot travel, and what to do
     */
    public static List<CodeFile> of(ProgramOrigin origin) throws IOException {
        ProgramFiles files = new ProgramFiles();
        files.addLoader(origin.loader(), origin.fromSource());
        if (files.jars.size() > MOST_JARS) {
            throw new IOException("it has " + files.jars.size() + " jars, and at most " + MOST_JARS
                    + " can be sent; merge some of them");
        }
        files.jars.add(list(files.jars.stream()));
        return List.copyOf(files.jars);
    }

    /** One jar more for a program, and the list that has it first. */
    public static List<CodeFile> addition(CodeFile jar, List<CodeFile> program) throws IOException {
        return List.of(jar, list(Stream.concat(Stream.of(jar), program.stream().limit(program.size() - 1L))));
    }

    private static CodeFile list(Stream<CodeFile> jars) throws IOException {
        String list = jars.map(jar -> jar.hash() + "\n").collect(Collectors.joining());
        return CodeFile.of(list.getBytes(StandardCharsets.UTF_8), "the list of its jars");
    }

    private void addLoader(ClassLoader loader, Set<String> fromSource) throws IOException {
        // Such a loader looks at its own classes before it asks its parent.
        for (ClassLoader each = loader; each != null; each = each.getParent()) {
            if (SourceClasses.isOf(each)) {
                SourceClasses.pack(each, fromSource).ifPresent(jars::add);
            }
        }
        for (URL url : ClassPath.entries(loader, each -> OVER_AKKORD.equals(each.getName()))) {
            Optional<NestedEntry> nested = NestedEntry.of(url);
            if (nested.isPresent()) {
                nested.get().forWorkers().ifPresent(jars::add);
            } else {
                add(ClassPath.pathOf(url));
            }
        }
    }

    /** As Java does, this passes over what is not there, or is no jar. */
    private void add(Path entry) throws IOException {
        if (!Files.exists(entry) || !seen.add(entry.toRealPath())) {
            return;
        }
        if (Files.isDirectory(entry)) {
            ClassFolder.pack(entry.toRealPath(), Path.of("")).ifPresent(jars::add);
        } else if (!ProvidedClasses.isJar(entry) && !installed.contains(entry.toRealPath())) {
            JarFile jar;
            try {
                jar = new JarFile(entry.toFile(), false);
            } catch (ZipException noJar) {
                return;
            }
            try (jar) {
                addJar(entry.toRealPath(), jar);
            }
        }
    }

    private void addJar(Path path, JarFile jar) throws IOException {
        Manifest manifest = Objects.requireNonNullElseGet(jar.getManifest(), Manifest::new);
        String named =
                Objects.requireNonNullElse(manifest.getMainAttributes().getValue(Attributes.Name.CLASS_PATH), "");
        List<String> further =
                Stream.of(named.split("\\s+")).filter(name -> !name.isEmpty()).toList();
        if (!ProvidedClasses.isModule(jar.stream().map(JarEntry::getName).toList())) {
            if (further.stream().anyMatch(name -> name.matches("(/|\\.\\.|file:).*"))) {
                withoutClassPath(jar, manifest).ifPresent(jars::add);
            } else {
                jars.add(CodeFile.of(path));
            }
        }
        for (String name : further) {
            try {
                add(ClassPath.pathOf(path.toUri().resolve(name).toURL()));
            } catch (IllegalArgumentException e) {
                throw new IOException(
                        "the Class-Path of " + path + " has \"" + name + "\", which is not a URL; correct it", e);
            }
        }
    }

    /** On a worker the manifest would lead to whatever is in these places there. Its signature goes with it. */
    private static Optional<CodeFile> withoutClassPath(JarFile jar, Manifest manifest) throws IOException {
        PackedJar packed = new PackedJar(jar.getName());
        for (JarEntry entry : Collections.list(jar.entries())) {
            if (!entry.getName().matches("META-INF/[^/]+\\.(SF|RSA|DSA|EC)")) {
                packed.add(entry.getName(), entry.getSize(), () -> jar.getInputStream(entry));
            }
        }
        manifest.getMainAttributes().remove(Attributes.Name.CLASS_PATH);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        manifest.write(bytes);
        packed.add(JarFile.MANIFEST_NAME, bytes.toByteArray());
        return packed.finish();
    }
}
