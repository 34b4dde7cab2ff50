package io.akkord.execution.operation;

import io.akkord.execution.instance.NamedInstances;
import io.akkord.execution.instance.ProgramInstances;
import java.lang.ref.WeakReference;
import java.net.URL;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The classes of this JVM's programs: those that the thread's context class loader has, then those of the loaders that gave an
 * operation or started a session. A thread knows its program's loader by custom only: not if the program was started from
 * its source, nor if it runs in a shell, an application server or a pool of threads that serves others too.
 *
 * <p>Safe for use by several threads.
 */
public final class ProgramClasses extends ClassLoader implements ProgramInstances.Source {

    /** The last one first; weak, as a program may be unloaded. */
    private static final List<WeakReference<ClassLoader>> KNOWN = new CopyOnWriteArrayList<>();

    static {
        registerAsParallelCapable();
    }

    private final ProgramInstances instances;

    private ProgramClasses(@Nullable ClassLoader context, ProgramInstances instances) {
        super("akkord-program", context == null ? ProgramClasses.class.getClassLoader() : context);
        this.instances = instances;
    }

    /** The classes that this thread sees, and those of programs that are known by then or later. */
    public static ClassLoader ofThisThread() {
        ClassLoader context = Thread.currentThread().getContextClassLoader();
        return context instanceof ProgramClasses ? context : new ProgramClasses(context, NamedInstances.NONE);
    }

    /** As {@link #ofThisThread()}, for a session or a worker that has these instances. */
    public static ClassLoader ofThisThread(ProgramInstances instances) {
        return new ProgramClasses(Thread.currentThread().getContextClassLoader(), instances);
    }

    /** Starts a node or a client, whose session and worker get these instances with the classes of this thread. */
    public static <T> T startWith(ProgramInstances instances, Supplier<T> start) {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(ofThisThread(instances));
        try {
            return start.get();
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    @Override
    public ProgramInstances instances() {
        return instances;
    }

    /** A class of a program: what its loader has can be found from now on. */
    public static void know(Class<?> type) {
        ClassLoader loader = type.getClassLoader();
        if (loader != null && !loaders().contains(loader) && !asksUs(loader)) {
            KNOWN.removeIf(each -> each.get() == null);
            KNOWN.add(0, new WeakReference<>(loader));
        }
    }

    /** Such a loader, made inside of a task, would be asked in a circle. */
    private static boolean asksUs(ClassLoader loader) {
        for (ClassLoader each = loader; each != null; each = each.getParent()) {
            if (each instanceof ProgramClasses) {
                return true;
            }
        }
        return false;
    }

    private static List<ClassLoader> loaders() {
        List<ClassLoader> loaders = new ArrayList<>();
        KNOWN.forEach(each -> Optional.ofNullable(each.get()).ifPresent(loaders::add));
        return loaders;
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        for (ClassLoader each : loaders()) {
            try {
                return Class.forName(name, false, each);
            } catch (ClassNotFoundException e) {
                // Maybe the next one has it.
            }
        }
        throw new ClassNotFoundException(name);
    }

    @Override
    protected @Nullable URL findResource(String name) {
        return loaders().stream()
                .map(each -> each.getResource(name))
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }
}
