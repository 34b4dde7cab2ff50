package io.akkord.execution.operation;

import io.akkord.api.Operation;
import io.akkord.api.internal.Declaration;
import io.akkord.api.internal.reference.ClassBytes;
import io.akkord.execution.bytecode.ClassFile;
import io.akkord.execution.kotlin.InlinedFunctions;
import io.akkord.execution.kotlin.KotlinClasses;
import io.akkord.execution.naming.StableNames;
import java.io.IOException;
import java.lang.reflect.Method;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Searches bytecode for a step that a method calls, either itself or through other methods. It follows all calls within the
 * method's root package, such as {@code com.example}, but only a few outside, so that it does not read whole libraries. It follows
 * the methods that the instructions name, and not those that override them. {@link #from} is thread-safe.
 */
final class StepSearch {

    /** A step and the method that contains its call. */
    record Found(Declaration step, Site caller, boolean isInlined) {}

    /** @param method the name and descriptor of a method, or only a name, which stands for all its variants */
    record Site(Class<?> type, String method) {

        String shown() {
            return type.getName() + "." + method.split("\\(", 2)[0];
        }
    }

    /** @param inline the names of the inline functions that the class declares */
    private record Code(List<ClassFile.Call> calls, Set<String> inline, Map<String, Optional<Found>> results) {}

    /** @param depth the number of successive calls outside the root package that lead to the method */
    private record Visit(Site site, int depth) {}

    private record Creation(Visit creator, ClassFile.Call call, Class<?> type) {}

    private static final int MOST_FOREIGN_CALLS = 3;
    private static final String API = "io.akkord.api.";
    private static final List<String> WITHOUT_STEPS = List.of("java.", "kotlin.", "scala.", API, "[");
    private static final Set<String> OPERATION_METHODS = Set.of("apply", "run");
    private static final Pattern OPERATION_PARAMETER =
            Pattern.compile("Lio/akkord/api/(Operation|Procedure)\\d?;.*\\)");

    /** Unrelated projects share some domains, whose root packages therefore have three names. */
    private static final Pattern ROOT_PACKAGE = Pattern.compile(
            "(?:(?:io|com)\\.git(?:hub|lab)|org\\.apache|io\\.akkord|com|org|net|edu|gov|dev|[a-z]{2})\\.[^.]+");

    private static final ClassValue<Code> KNOWN = new ClassValue<>() {
        @Override
        protected Code computeValue(Class<?> type) {
            return read(type);
        }
    };

    private final Function<Class<?>, Code> code;
    private final StableNames names;
    private final String root;
    private final Set<Visit> seen = new HashSet<>();
    private final Queue<Visit> open = new ArrayDeque<>();

    /** The operations that methods create without giving any to Akkord. */
    private final List<Creation> created = new ArrayList<>();

    /** The types of the operations that methods apply themselves. */
    private final Set<Class<?>> applied = new HashSet<>();

    private StepSearch(Site start, Function<Class<?>, Code> code) {
        this.code = code;
        this.names = new StableNames(start.type().getClassLoader());
        this.root = rootOf(start.type());
        add(new Visit(start, 0));
    }

    static Optional<Found> from(Site start) {
        if (ClassFile.isOfShell(start.type().getName())) {
            // The shell redefines its classes in place.
            Map<Class<?>, Code> current = new HashMap<>();
            return new StepSearch(start, type -> current.computeIfAbsent(type, StepSearch::read)).search();
        }
        return KNOWN.get(start.type())
                .results()
                .computeIfAbsent(start.method(), _ -> new StepSearch(start, KNOWN::get).search());
    }

    private Optional<Found> search() {
        Optional<Found> found = Optional.empty();
        while (found.isEmpty() && !open.isEmpty()) {
            found = visit(open.remove()).or(this::followAppliedOperations);
        }
        return found;
    }

    private void add(Visit visit) {
        if (visit.depth() <= MOST_FOREIGN_CALLS && seen.add(visit)) {
            open.add(visit);
        }
    }

    private Optional<Found> visit(Visit caller) {
        Class<?> type = caller.site().type();
        List<ClassFile.Call> calls = code.apply(type).calls().stream()
                .filter(call -> call.isIn(caller.site().method()))
                .toList();
        for (ClassFile.Call call : calls) {
            if (call.serializableAs().isEmpty() && OPERATION_METHODS.contains(call.name())) {
                load(call.owner(), type)
                        .filter(Operation.class::isAssignableFrom)
                        .ifPresent(applied::add);
            }
            Class<?> function = call.serializableAs().isEmpty()
                    ? Object.class
                    : load(call.serializableAs(), type).orElse(Operation.class);
            if (!Operation.class.isAssignableFrom(function)) {
                Optional<Found> found = follow(caller, call);
                if (found.isPresent()) {
                    return found;
                }
            } else if (calls.stream().noneMatch(this::givesOperationToAkkord)) {
                created.add(new Creation(caller, call, function));
            }
        }
        return Optional.empty();
    }

    /** Such an operation is checked when its own task is submitted. */
    private boolean givesOperationToAkkord(ClassFile.Call call) {
        return (call.owner().startsWith(API) || names.isOfLibrary(call.owner()))
                && OPERATION_PARAMETER.matcher(call.descriptor()).find();
    }

    /** The search does not trace values, so it assumes that an operation runs in place if one of its type does. */
    private Optional<Found> followAppliedOperations() {
        List<Creation> running = created.stream()
                .filter(creation -> applied.stream().anyMatch(type -> type.isAssignableFrom(creation.type())))
                .toList();
        created.removeAll(running);
        return running.stream()
                .flatMap(creation -> follow(creation.creator(), creation.call()).stream())
                .findFirst();
    }

    private Optional<Found> follow(Visit caller, ClassFile.Call call) {
        if (WITHOUT_STEPS.stream().anyMatch(call.owner()::startsWith) || names.isOfLibrary(call.owner())) {
            return Optional.empty();
        }
        Class<?> owner = load(call.owner(), caller.site().type()).orElse(null);
        if (owner == null) {
            return Optional.empty();
        }
        List<Method> called = resolve(owner, call);
        if (!call.isInlined()) {
            Class<?> declaring = called.isEmpty() ? owner : called.getFirst().getDeclaringClass();
            add(new Visit(
                    new Site(declaring, call.name() + call.descriptor()),
                    rootOf(declaring).equals(root) ? 0 : caller.depth() + 1));
        }
        return called.stream()
                .flatMap(method -> stepOf(method).stream())
                .findFirst()
                .map(step -> new Found(step, caller.site(), call.isInlined()));
    }

    private static Optional<Class<?>> load(String name, Class<?> caller) {
        try {
            return Optional.of(ClassBytes.load(caller.getClassLoader(), name));
        } catch (ClassNotFoundException | LinkageError | SecurityException onlyOnWorkers) {
            return Optional.empty();
        }
    }

    /**
     * Returns several methods if only the name of the function is known. There are none for a constructor, and for a class
     * whose methods name a type that is missing.
     */
    private static List<Method> resolve(Class<?> owner, ClassFile.Call call) {
        String name = KotlinClasses.functionBehind(call.name());
        boolean isExact = name.equals(call.name()) && !call.isInlined();
        try {
            if (isExact) {
                return Declaration.find(owner, name, call.descriptor()).stream().toList();
            }
            return Declaration.methodsOf(owner)
                    .filter(method -> method.getName().equals(name))
                    .filter(method -> !call.isInlined() || isInline(method))
                    .toList();
        } catch (LinkageError optionalDependency) {
            Declaration.requireNoneHidden(owner, name, isExact ? call.descriptor() : "", optionalDependency);
            return List.of();
        }
    }

    private static Optional<Declaration> stepOf(Method method) {
        try {
            return Declaration.of(method).filter(declaration -> !declaration.isWorkflow());
        } catch (LinkageError optionalDependencyOfASupertype) {
            Declaration.requireNoneHidden(
                    method.getDeclaringClass(),
                    method.getName(),
                    Declaration.descriptorOf(method),
                    optionalDependencyOfASupertype);
            return Optional.empty();
        }
    }

    private static boolean isInline(Method method) {
        return KNOWN.get(method.getDeclaringClass()).inline().contains(method.getName());
    }

    /** A package that does not begin with a domain has the empty root. */
    private static String rootOf(Class<?> type) {
        Matcher root = ROOT_PACKAGE.matcher(type.getPackageName());
        return root.lookingAt() ? root.group() : "";
    }

    private static Code read(Class<?> type) {
        byte[] file = ClassBytes.of(type.getClassLoader(), type.getName()).orElse(null);
        if (file == null) {
            return new Code(List.of(), Set.of(), new ConcurrentHashMap<>());
        }
        InlinedFunctions inlined = InlinedFunctions.in(type, file);
        return new Code(
                Stream.concat(calls(file).stream(), inlined.calls().stream()).toList(),
                inlined.declared(),
                new ConcurrentHashMap<>());
    }

    private static List<ClassFile.Call> calls(byte[] file) {
        try {
            return ClassFile.of(file).calls();
        } catch (IOException unknownFormat) {
            return List.of();
        }
    }
}
