package io.akkord.execution.call;

import io.akkord.api.Session;
import io.akkord.api.internal.CurrentSession;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Notices that a thread uses a session on behalf of a workflow method, as the threads of a parallel stream do. Such a call cannot be
 * recorded. A pool does not say whose work it runs, so the stacks are compared: the thread either runs a lambda of a method that is on the
 * workflow's stack, or both are inside a parallel stream and run code of the same class. A thread also
 * counts as long as the declared workflow runs that has started it. Safe for use by several threads.
 */
public final class WorkflowThreads {

    private record Method(String type, String name) {
        /** The generated methods of a record are slow until they are fully compiled, and each wait of a workflow calls these. */
        @Override
        public int hashCode() {
            return 31 * type.hashCode() + name.hashCode();
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Method that && name.equals(that.name) && type.equals(that.type);
        }

        boolean runsTask() {
            return type.equals("io.akkord.execution.worker.TaskCalls");
        }
    }

    private static final Method PARALLEL = new Method("java.util.concurrent.ForkJoinTask", "invoke");
    private static final Pattern LAMBDA = Pattern.compile("lambda\\$(.+)\\$\\d+|(.+?)\\$lambda[$-]\\d+.*");
    private static final StackWalker WALKER = StackWalker.getInstance();

    /** Their stacks are read only when they are needed. */
    private static final Set<Thread> RUNNING = ConcurrentHashMap.newKeySet();

    /** The distinct stacks of the workflow methods that wait, with their numbers. Its lock also guards the moves to and from {@link #RUNNING}. */
    private static final Map<Set<Method>, Integer> WAITING = new HashMap<>();

    /** Holds the thread of a declared workflow until its attempt ends. The threads that it starts inherit the reference. */
    private static final ThreadLocal<@Nullable AtomicReference<@Nullable Thread>> STARTER =
            new InheritableThreadLocal<>();

    private WorkflowThreads() {}

    /** This thread begins to run a task that may be a workflow method. */
    public static void begin(boolean isDeclared) {
        RUNNING.add(Thread.currentThread());
        if (isDeclared) {
            STARTER.set(new AtomicReference<>(Thread.currentThread()));
        }
    }

    public static void end() {
        RUNNING.remove(Thread.currentThread());
        AtomicReference<@Nullable Thread> starter = STARTER.get();
        if (starter != null) {
            starter.compareAndSet(Thread.currentThread(), null);
        }
    }

    /** Runs the wait of a workflow method. */
    static <T> T waiting(Supplier<T> wait) {
        Set<Method> stack = ownStack();
        synchronized (WAITING) {
            WAITING.merge(stack, 1, Integer::sum);
            RUNNING.remove(Thread.currentThread());
        }
        try {
            return wait.get();
        } finally {
            synchronized (WAITING) {
                RUNNING.add(Thread.currentThread());
                WAITING.compute(stack, (same, count) -> count == null || count == 1 ? null : count - 1);
            }
        }
    }

    /** Whether this thread runs no task itself, but works for a workflow method. */
    public static boolean isHelper() {
        if (CurrentSession.isBound() || !hasWorkflows()) {
            return false;
        }
        if (isStartedByWorkflow()) {
            return true;
        }
        Set<Method> own = ownStack();
        Set<Method> origins = own.stream()
                .filter(method -> method.name().contains("lambda"))
                .flatMap(WorkflowThreads::enclosing)
                .filter(origin -> !own.contains(origin))
                .collect(Collectors.toSet());
        boolean isParallel = ForkJoinTask.inForkJoinPool()
                && own.stream().anyMatch(method -> method.type().startsWith("java.util.stream."));
        Predicate<Set<Method>> isServed = stack -> !Collections.disjoint(stack, origins)
                || (isParallel && stack.contains(PARALLEL) && sharesClass(stack, own));
        return (isParallel || !origins.isEmpty()) && workflowStacks().anyMatch(isServed);
    }

    /** Whether this thread runs a declared workflow method, or was started by one that still runs. */
    public static boolean isInWorkflow() {
        return CurrentSession.isBound()
                ? Session.current() instanceof BodySession body && body.isDeclared()
                : isStartedByWorkflow();
    }

    private static boolean hasWorkflows() {
        synchronized (WAITING) {
            return !RUNNING.isEmpty() || !WAITING.isEmpty();
        }
    }

    /** The stacks of running methods are read lazily, and thus outside of the lock. */
    private static Stream<Set<Method>> workflowStacks() {
        synchronized (WAITING) {
            return Stream.concat(
                    List.copyOf(WAITING.keySet()).stream(),
                    List.copyOf(RUNNING).stream().map(WorkflowThreads::stackOf));
        }
    }

    /** A fork-join pool and the threads of the runtime serve the whole program, whoever has happened to start them. */
    private static boolean isStartedByWorkflow() {
        AtomicReference<@Nullable Thread> starter = STARTER.get();
        Thread thread = starter == null ? null : starter.get();
        return thread != null
                && !thread.equals(Thread.currentThread())
                && !ForkJoinTask.inForkJoinPool()
                && !Thread.currentThread().getName().startsWith("akkord");
    }

    private static boolean sharesClass(Set<Method> one, Set<Method> other) {
        return one.stream()
                .filter(WorkflowThreads::isOfUser)
                .anyMatch(method -> other.stream().anyMatch(each -> each.type().equals(method.type())));
    }

    private static Stream<Method> enclosing(Method method) {
        Matcher lambda = LAMBDA.matcher(method.name());
        return isOfUser(method) && lambda.matches()
                ? Stream.of(new Method(method.type(), Objects.requireNonNullElse(lambda.group(1), lambda.group(2))))
                : Stream.empty();
    }

    private static boolean isOfUser(Method method) {
        return Stream.of(
                        "java.",
                        "jdk.",
                        "io.akkord.execution.",
                        "io.akkord.api.",
                        "io.akkord.actors.",
                        "io.akkord.spring.",
                        "org.springframework.")
                .noneMatch(method.type()::startsWith);
    }

    private static Set<Method> ownStack() {
        return WALKER.walk(
                frames -> inTask(frames.map(frame -> new Method(frame.getClassName(), frame.getMethodName()))));
    }

    /** The thread may have left its task meanwhile. In an inline session, it then runs the program's own code again. */
    private static Set<Method> stackOf(Thread thread) {
        List<Method> frames = Stream.of(thread.getStackTrace())
                .map(frame -> new Method(frame.getClassName(), frame.getMethodName()))
                .toList();
        return frames.stream().anyMatch(Method::runsTask) ? inTask(frames.stream()) : Set.of();
    }

    /** An inline session runs a task on top of the frames of its caller, which are not the task's. */
    private static Set<Method> inTask(Stream<Method> frames) {
        return frames.takeWhile(method -> !method.runsTask()).collect(Collectors.toSet());
    }
}
