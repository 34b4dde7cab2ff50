package io.akkord.execution.operation;

import io.akkord.api.Operation;
import io.akkord.api.internal.Declaration;
import io.akkord.api.internal.reference.ClassBytes;
import io.akkord.execution.bytecode.ClassFile;
import io.akkord.execution.bytecode.Handover;
import io.akkord.execution.kotlin.InlinedFunctions;
import io.akkord.execution.kotlin.KotlinClasses;
import io.akkord.execution.naming.StableNames;
import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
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
    private record Code(
            Optional<ClassFile> file,
            List<ClassFile.Call> calls,
            Set<String> inline,
            Map<String, Optional<Found>> results) {}

    /** @param depth the number of successive calls outside the root package that lead to the method */
    private record Visit(Site site, int depth) {}

    private record Callee(Visit visit, List<Method> methods) {}

    private static final int MOST_FOREIGN_CALLS = 3;
    private static final List<String> WITHOUT_STEPS = List.of("java.", "kotlin.", "scala.", "io.akkord.api.", "[");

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
    private final Map<Site, Integer> depths = new HashMap<>();
    private final Queue<Visit> open = new ArrayDeque<>();

    private StepSearch(Site start, Function<Class<?>, Code> code) {
        this.code = code;
        this.names = new StableNames(start.type().getClassLoader());
        this.root = rootOf(start.type());
        depths.put(start, 0);
        open.add(new Visit(start, 0));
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
        while (!open.isEmpty()) {
            Visit caller = open.remove();
            for (ClassFile.Call call : code.apply(caller.site().type()).calls()) {
                Optional<Found> found = call.isIn(caller.site().method()) ? follow(caller, call) : Optional.empty();
                if (found.isPresent()) {
                    return found;
                }
            }
        }
        return Optional.empty();
    }

    private Optional<Found> follow(Visit caller, ClassFile.Call call) {
        Callee callee = mayHaveSteps(call) && runsInPlace(caller, call, new HashSet<>())
                ? callee(caller, call).orElse(null)
                : null;
        if (callee == null) {
            return Optional.empty();
        }
        Visit next = callee.visit();
        if (!call.isInlined() && next.depth() < depths.getOrDefault(next.site(), MOST_FOREIGN_CALLS + 1)) {
            depths.put(next.site(), next.depth());
            open.add(next);
        }
        return callee.methods().stream()
                .flatMap(method -> stepOf(method).stream())
                .findFirst()
                .map(step -> new Found(step, caller.site(), call.isInlined()));
    }

    private boolean mayHaveSteps(ClassFile.Call call) {
        return WITHOUT_STEPS.stream().noneMatch(call.owner()::startsWith) && !names.isOfLibrary(call.owner());
    }

    private Optional<Callee> callee(Visit caller, ClassFile.Call call) {
        if (!mayHaveSteps(call)) {
            return Optional.empty();
        }
        return load(call.owner(), caller.site().type()).map(owner -> {
            List<Method> methods = resolve(owner, call);
            Class<?> declaring = methods.isEmpty() ? owner : methods.getFirst().getDeclaringClass();
            int depth = caller.depth() == 0 && rootOf(declaring).equals(root) ? 0 : caller.depth() + 1;
            return new Callee(new Visit(new Site(declaring, call.name() + call.descriptor()), depth), methods);
        });
    }

    /** An operation usually gets a task of its own, which is checked when it is submitted. */
    private boolean runsInPlace(Visit caller, ClassFile.Call call, Set<Handover> traced) {
        boolean createsOperation = !call.serializableAs().isEmpty()
                && load(call.serializableAs(), caller.site().type())
                        .map(Operation.class::isAssignableFrom)
                        .orElse(true);
        return !createsOperation || applies(caller, file -> Handover.ofLambda(file, call), traced);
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
                .filter(helper -> helper.depth() <= MOST_FOREIGN_CALLS)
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
        byte[] bytes = ClassBytes.of(type.getClassLoader(), type.getName()).orElse(null);
        if (bytes == null) {
            return new Code(Optional.empty(), List.of(), Set.of(), new ConcurrentHashMap<>());
        }
        Optional<ClassFile> file = parse(bytes);
        InlinedFunctions inlined = InlinedFunctions.in(bytes);
        return new Code(
                file,
                Stream.concat(file.stream().flatMap(each -> each.calls().stream()), inlined.calls().stream())
                        .toList(),
                inlined.declared(),
                new ConcurrentHashMap<>());
    }

    private static Optional<ClassFile> parse(byte[] bytes) {
        try {
            return Optional.of(ClassFile.of(bytes));
        } catch (IOException unknownFormat) {
            return Optional.empty();
        }
    }
}
