package io.akkord.execution.operation;

import static io.akkord.execution.operation.ClassCode.load;
import static io.akkord.execution.operation.ClassCode.resolve;
import static io.akkord.execution.operation.ClassCode.stepOf;

import io.akkord.api.Coordination;
import io.akkord.api.FencedLock;
import io.akkord.api.Operation;
import io.akkord.api.SharedEvent;
import io.akkord.api.SharedQueue;
import io.akkord.api.SharedVariable;
import io.akkord.api.internal.Declaration;
import io.akkord.execution.bytecode.ClassFile;
import io.akkord.execution.bytecode.Handover;
import io.akkord.execution.naming.StableNames;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Searches bytecode for a step that a method calls, either itself or through other methods. It follows all calls within the
 * method's root package, such as {@code com.example}, but only a few outside, so that it does not read whole libraries. A call also
 * leads to every method of the root package that overrides the named one, and a field to the function that is assigned to it. The
 * static methods are thread-safe.
 */
final class StepSearch {

    /**
     * A call and the method that contains it.
     *
     * @param step empty for a call of a shared object, which only the search of a workflow reports
     * @param named the method that the call names, if the step is only one of its implementations
     */
    record Found(Optional<Declaration> step, Site callee, Site caller, boolean isInlined, Optional<Site> named) {

        Found(Optional<Declaration> step, Site callee, Site caller, boolean isInlined) {
            this(step, callee, caller, isInlined, Optional.empty());
        }

        Found behind(Site method) {
            return new Found(step, callee, caller, isInlined, Optional.of(method));
        }
    }

    /** @param method the name and descriptor of a method, or only a name, which stands for all its variants */
    record Site(Class<?> type, String method) {

        String shown() {
            return type.getName() + "." + name();
        }

        String asReference() {
            boolean isStatic = Stream.of(type.getDeclaredMethods())
                    .anyMatch(each -> each.getName().equals(name()) && Modifier.isStatic(each.getModifiers()));
            return (isStatic ? type.getSimpleName() : "object") + "::" + name();
        }

        private String name() {
            return method.split("\\(", 2)[0];
        }
    }

    private record Query(String method, boolean isWorkflow) {}

    /** @param depth the number of successive calls outside the root package that lead to the method */
    private record Visit(Site site, int depth) {}

    private record Callee(Visit visit, List<Method> methods) {}

    private static final int MAX_FOREIGN_CALLS = 3;
    private static final List<String> WITHOUT_STEPS = List.of("java.", "kotlin.", "scala.", "io.akkord.api.", "[");

    private static final Map<String, Class<?>> SHARED_OBJECTS = Stream.of(
                    Coordination.class, FencedLock.class, SharedEvent.class, SharedQueue.class, SharedVariable.class)
            .collect(Collectors.toMap(Class::getName, type -> type));

    private static final ClassValue<Map<Query, Optional<Found>>> RESULTS = new ClassValue<>() {
        @Override
        protected Map<Query, Optional<Found>> computeValue(Class<?> type) {
            return new ConcurrentHashMap<>();
        }
    };

    private final Site start;
    private final boolean isWorkflow;
    private final Function<Class<?>, ClassCode> code;
    private final StableNames names;
    private final RootPackage root;
    private final Map<Site, Integer> depths = new HashMap<>();
    private final Queue<Visit> open = new ArrayDeque<>();

    private StepSearch(Site start, boolean isWorkflow, Function<Class<?>, ClassCode> code) {
        this.start = start;
        this.isWorkflow = isWorkflow;
        this.code = code;
        this.names = new StableNames(start.type().getClassLoader());
        this.root = new RootPackage(start.type());
    }

    static Optional<Found> from(Site start) {
        return from(start, false);
    }

    /** Also finds the calls of locks, variables, queues and events. */
    static Optional<Found> fromWorkflow(Site start) {
        return from(start, true);
    }

    private static Optional<Found> from(Site start, boolean isWorkflow) {
        if (ClassFile.isOfShell(start.type().getName())) {
            // The shell redefines its classes in place.
            Map<Class<?>, ClassCode> current = new HashMap<>();
            return new StepSearch(start, isWorkflow, type -> current.computeIfAbsent(type, ClassCode::read)).search();
        }
        return RESULTS.get(start.type())
                .computeIfAbsent(
                        new Query(start.method(), isWorkflow),
                        _ -> new StepSearch(start, isWorkflow, ClassCode::of).search());
    }

    private Optional<Found> search() {
        Visit first = new Visit(start, 0);
        enqueue(first);
        int descriptor = start.method().indexOf('(');
        Optional<Found> found = descriptor < 0 || start.method().startsWith("lambda$")
                ? Optional.empty()
                : follow(
                        first,
                        new ClassFile.Call(
                                start.method(),
                                start.type().getName(),
                                start.method().substring(0, descriptor),
                                start.method().substring(descriptor),
                                ""));
        while (found.isEmpty() && !open.isEmpty()) {
            Visit caller = open.remove();
            found = callsOf(caller)
                    .flatMap(call -> follow(caller, call).stream())
                    .findFirst();
        }
        return found;
    }

    private void enqueue(Visit next) {
        if (next.depth() < depths.getOrDefault(next.site(), MAX_FOREIGN_CALLS + 1)) {
            depths.put(next.site(), next.depth());
            open.add(next);
        }
    }

    /** The calls that may run while the method does. */
    private Stream<ClassFile.Call> callsOf(Visit caller) {
        ClassCode own = code.apply(caller.site().type());
        Stream<ClassFile.Call> inFields = own.reads().stream()
                .filter(read -> caller.depth() == 0 && read.isIn(caller.site().method()) && mayHaveSteps(read.owner()))
                .flatMap(read -> load(read.owner(), caller.site().type()).filter(root::contains).stream()
                        .flatMap(owner -> code.apply(owner).file().stream())
                        .flatMap(file -> file.valuesOf(read.name()).stream()))
                .filter(value -> !createsOperation(caller, value))
                // The constructor of a field's value has run before.
                .flatMap(value -> value.name().equals("<init>") ? callbacksOf(caller, value) : Stream.of(value));
        return Stream.concat(
                own.calls().stream()
                        .filter(call -> call.isIn(caller.site().method()))
                        .filter(call -> (mayHaveSteps(call.owner()) || isShared(call))
                                && runsInPlace(caller, call, new HashSet<>()))
                        .flatMap(call -> call.name().equals("<init>")
                                ? Stream.concat(Stream.of(call), callbacksOf(caller, call))
                                : Stream.of(call)),
                inFields);
    }

    private boolean isShared(ClassFile.Call call) {
        return isWorkflow && SHARED_OBJECTS.containsKey(call.owner());
    }

    private Optional<Found> follow(Visit caller, ClassFile.Call call) {
        if (isShared(call)) {
            Site callee = new Site(Objects.requireNonNull(SHARED_OBJECTS.get(call.owner())), call.name());
            return Optional.of(new Found(Optional.empty(), callee, caller.site(), false));
        }
        return callee(caller, call).stream()
                .flatMap(named -> Stream.concat(
                        enter(caller, named, call.isInlined()).stream(),
                        dispatched(caller, call, named)
                                .flatMap(callee -> enter(caller, callee, false).stream())
                                .map(found -> found.behind(named.visit().site()))))
                .findFirst();
    }

    private Optional<Found> enter(Visit caller, Callee callee, boolean isInlined) {
        if (!isInlined) {
            enqueue(callee.visit());
        }
        return callee.methods().stream()
                .flatMap(method -> stepOf(method).stream())
                .findFirst()
                .map(step -> new Found(Optional.of(step), callee.visit().site(), caller.site(), isInlined));
    }

    /** The methods that a call may reach besides the one that it names. */
    private Stream<Callee> dispatched(Visit caller, ClassFile.Call call, Callee named) {
        Class<?> owner = load(call.owner(), caller.site().type()).orElseThrow();
        boolean isSuperCall = owner == caller.site().type().getSuperclass()
                && call.isIn(call.name())
                && named.methods().stream().noneMatch(method -> Modifier.isAbstract(method.getModifiers()));
        if (isSuperCall
                || Modifier.isFinal(owner.getModifiers())
                || named.methods().stream().noneMatch(StepSearch::isOverridable)) {
            return Stream.empty();
        }
        return Stream.concat(
                subtypesOf(owner, caller).flatMap(type -> implementations(type, call)),
                functionsOf(owner, caller, named));
    }

    /** The lambdas that implement an interface of the program. Those of an operation are traced to their calls instead. */
    private Stream<Callee> functionsOf(Class<?> type, Visit caller, Callee named) {
        if (!type.isInterface()
                || !root.contains(type)
                || Operation.class.isAssignableFrom(type)
                || named.methods().stream().anyMatch(Method::isDefault)) {
            return Stream.empty();
        }
        return root.creatorsOf(type)
                .flatMap(name -> load(name, start.type()).stream())
                .flatMap(creator -> code.apply(creator).file().stream())
                .flatMap(file -> file.functionsOf(type).stream())
                .flatMap(function -> callee(caller, function).stream());
    }

    private static boolean isOverridable(Method method) {
        return (method.getModifiers() & (Modifier.STATIC | Modifier.PRIVATE | Modifier.FINAL)) == 0;
    }

    /** A new object may be handed to the JDK, or be called through one of its interfaces, such as {@code Supplier}. */
    private Stream<ClassFile.Call> callbacksOf(Visit caller, ClassFile.Call constructor) {
        return load(constructor.owner(), caller.site().type())
                .filter(type -> root.contains(type) && !Operation.class.isAssignableFrom(type))
                .stream()
                .flatMap(type -> Stream.of(type.getInterfaces()))
                .filter(parent ->
                        parent.getClassLoader() == null && parent.isAnnotationPresent(FunctionalInterface.class))
                .flatMap(parent -> Stream.of(parent.getMethods()))
                .filter(method -> Modifier.isAbstract(method.getModifiers()))
                .map(method -> new ClassFile.Call(
                        "", constructor.owner(), method.getName(), Declaration.descriptorOf(method), ""));
    }

    /** The class's own code is visited too, because reflection does not show the bridge to a method with narrower types. */
    private Stream<Callee> implementations(Class<?> type, ClassFile.Call call) {
        List<Method> methods = resolve(type, call);
        return Stream.concat(methods.stream().map(Method::getDeclaringClass), Stream.of(type))
                .filter(root::contains)
                .map(declaring ->
                        new Callee(new Visit(new Site(declaring, call.name() + call.descriptor()), 0), methods));
    }

    /** Classes that exist only in memory, as in a source file that is run directly, are found where they are created. */
    private Stream<Class<?>> subtypesOf(Class<?> owner, Visit caller) {
        Stream<String> created = Stream.of(
                        start.type().getNestHost(), start.type(), caller.site().type())
                .filter(root::contains)
                .flatMap(type -> code.apply(type).calls().stream())
                .filter(call -> call.name().equals("<init>"))
                .map(ClassFile.Call::owner);
        return Stream.concat(root.subtypesOf(owner), created)
                .distinct()
                .filter(this::mayHaveSteps)
                .flatMap(name -> load(name, start.type()).stream())
                .filter(type -> type != owner && owner.isAssignableFrom(type));
    }

    private boolean mayHaveSteps(String type) {
        return WITHOUT_STEPS.stream().noneMatch(type::startsWith) && !names.isOfLibrary(type);
    }

    private Optional<Callee> callee(Visit caller, ClassFile.Call call) {
        if (!mayHaveSteps(call.owner())) {
            return Optional.empty();
        }
        return load(call.owner(), caller.site().type()).map(owner -> {
            List<Method> methods = resolve(owner, call);
            Class<?> declaring = methods.isEmpty() ? owner : methods.getFirst().getDeclaringClass();
            int depth = caller.depth() == 0 && root.contains(declaring) ? 0 : caller.depth() + 1;
            return new Callee(new Visit(new Site(declaring, call.name() + call.descriptor()), depth), methods);
        });
    }

    /** An operation usually gets a task of its own, which is checked when it is submitted. */
    private boolean runsInPlace(Visit caller, ClassFile.Call call, Set<Handover> traced) {
        return !createsOperation(caller, call) || applies(caller, file -> Handover.ofLambda(file, call), traced);
    }

    private static boolean createsOperation(Visit caller, ClassFile.Call call) {
        return !call.serializableAs().isEmpty()
                && load(call.serializableAs(), caller.site().type())
                        .map(Operation.class::isAssignableFrom)
                        .orElse(true);
    }

    /** Whether a method applies an operation, or passes it to a helper that does. */
    private boolean applies(Visit method, Function<ClassFile, List<Handover>> uses, Set<Handover> traced) {
        return code.apply(method.site().type()).file().map(uses).orElse(List.of()).stream()
                .filter(traced::add)
                .anyMatch(use -> runsInPlace(method, use.call(), new HashSet<>(traced))
                        && (isApplication(method, use) || isAppliedByHelper(method, use, traced)));
    }

    private boolean isAppliedByHelper(Visit method, Handover use, Set<Handover> traced) {
        return callee(method, use.call())
                .map(Callee::visit)
                .filter(helper -> helper.depth() <= MAX_FOREIGN_CALLS)
                .filter(helper -> applies(
                        helper, file -> Handover.ofArgument(file, helper.site().method(), use.local()), traced))
                .isPresent();
    }

    /** An interface may implement {@code apply} with an abstract method of its own, as procedures do with {@code run}. */
    private static boolean isApplication(Visit method, Handover use) {
        return use.isReceiver()
                && load(use.call().owner(), method.site().type()).filter(Operation.class::isAssignableFrom).stream()
                        .flatMap(type -> resolve(type, use.call()).stream())
                        .anyMatch(called ->
                                called.getName().equals("apply") || Modifier.isAbstract(called.getModifiers()));
    }
}
