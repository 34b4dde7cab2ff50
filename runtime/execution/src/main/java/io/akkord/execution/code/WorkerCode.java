package io.akkord.execution.code;

import io.akkord.core.graph.Conventions;
import io.akkord.core.graph.ProgramCode;
import io.akkord.execution.allow.AllowList;
import io.akkord.execution.operation.ProgramClasses;
import io.akkord.execution.operation.Snapshots;
import io.akkord.execution.value.ValueCodec;
import io.akkord.execution.value.convert.Serializers;
import java.lang.ref.WeakReference;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the classes for each graph of a worker: its own if it has those of the submitted operations, else those that were sent.
 * Graphs of one program share a class loader. Safe for use by several threads.
 */
public final class WorkerCode {

    /** So many programs stay loaded and compiled when they have no graph here. */
    private static final int WARM = 8;

    /**
     * Where a worker gets code from.
     *
     * @param shared that of the cluster
     * @param kept its own copies
     */
    public record Stores(SharedCode shared, CodeStore kept) {}

    private final AllowList allowed;
    private final ClassLoader classPath;
    private final @Nullable Stores stores;
    private final ValueCodec codec;
    private final Resolvers resolvers;

    /** The worker's own classes, by the version of the graphs that use them. */
    private final Map<Conventions, InstalledCode> own = new HashMap<>();

    private final Serializers.Source serializers;

    /** Weak, so that a program keeps its loader for as long as there is any object of it, and no longer. */
    private final Map<String, WeakReference<ProgramLoader>> loaders = new HashMap<>();

    private final Deque<ProgramLoader> warm = new ArrayDeque<>();
    private final Map<ClassLoader, Set<String>> found = new HashMap<>();

    /** @param stores null for a worker that takes no code */
    public WorkerCode(AllowList allowed, ClassLoader classPath, @Nullable Stores stores) {
        this(allowed, classPath, stores, Serializers.Source.DEFAULT);
    }

    /** As above, with the serializers of a node. */
    public WorkerCode(
            AllowList allowed, ClassLoader classPath, @Nullable Stores stores, Serializers.Source serializers) {
        this.serializers = serializers;
        this.allowed = allowed;
        this.classPath = classPath;
        this.stores = stores;
        this.codec = new ValueCodec(allowed, classPath, serializers);
        this.resolvers = Resolvers.of(allowed, classPath, codec);
        Snapshots.use(codec);
    }

    /** The classes for a graph of this program; reads no jar that was sent. */
    public synchronized GraphCode of(ProgramCode program) {
        InstalledCode installed = own.computeIfAbsent(
                program.conventions(),
                graph -> new InstalledCode(resolvers.forGraph(graph), codec.forGraph(graph), ""));
        ClassLoader searched = program.hash().isEmpty() || stores == null ? classPath : withoutOtherPrograms(classPath);
        if (program.classes().stream().allMatch(each -> isInstalled(each.name(), searched))) {
            return installed;
        }
        if (program.hash().isEmpty()) {
            return installed.because("The program's code was not sent: " + program.whyNotSent());
        }
        if (stores == null) {
            return installed.because(
                    "The program has sent its code, which this worker accepts only with akkord.allow-code = on");
        }
        return new SentCode(program, loader(program, stores));
    }

    /** A client in this JVM may have several versions of a program, and the first one must not stand in for the code that is sent. */
    private static ClassLoader withoutOtherPrograms(ClassLoader loader) {
        return loader instanceof ProgramClasses ? withoutOtherPrograms(loader.getParent()) : loader;
    }

    private boolean isInstalled(String name, ClassLoader loader) {
        Set<String> known = found.computeIfAbsent(loader, isNew -> new HashSet<>());
        if (!known.contains(name)
                && allowed.mayLoad(name)
                && loader.getResource(name.replace('.', '/') + ".class") != null) {
            known.add(name);
        }
        return known.contains(name);
    }

    private ProgramLoader loader(ProgramCode program, Stores from) {
        String hash = program.hash();
        WeakReference<ProgramLoader> known = loaders.get(hash);
        ProgramLoader loader = known == null ? null : known.get();
        if (loader == null) {

            ProvidedVersions.warnIfOthers(program, classPath);
            loader = new ProgramLoader(hash, from, classPath, serializers);
            loaders.values().removeIf(each -> each.get() == null);
            loaders.put(hash, new WeakReference<>(loader));
        }
        warm.remove(loader);
        warm.addFirst(loader);
        if (warm.size() > WARM) {
            warm.removeLast();
        }
        return loader;
    }
}
