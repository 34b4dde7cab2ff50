package io.akkord.execution.operation;

import io.akkord.api.internal.Declaration;
import io.akkord.core.graph.CodeFingerprint;
import io.akkord.core.packed.Sha256;
import io.akkord.execution.bytecode.ClassFile;
import io.akkord.execution.bytecode.References;
import io.akkord.execution.bytecode.References.Reference;
import io.akkord.execution.bytecode.StaticInitializer;
import java.lang.reflect.AccessFlag;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Finds the methods and static fields of a program that an operation can reach, by a class hierarchy analysis (Dean,
 * Grove and Chambers, 1995) within its {@link RootPackage}. A call leads to each method that overrides the named one.
 * Code outside the program may call any method that overrides one of its own, such as {@code compareTo}, so these
 * count for every type that is handled. The result depends only on class files, and so is the same in all processes.
 */
final class Reach {

    /**
     * @param own the hash of the operation's own method
     * @param reached the hash of all others
     */
    record Result(long own, long reached, List<StaticField> statics) {
        long fingerprint() {
            return CodeFingerprint.ofProgram(own, reached);
        }

        /** The name of a static field in this version of the code. */
        String versioned(String field) {
            return field + "@" + Long.toHexString(reached);
        }
    }

    private record Site(Class<?> type, String member) {}

    private static final ClassValue<List<String>> OVERRIDABLE = new ClassValue<>() {
        @Override
        protected List<String> computeValue(Class<?> type) {
            try {
                return Stream.of(type.getDeclaredMethods())
                        .filter(method ->
                                (method.getModifiers() & (Modifier.STATIC | Modifier.PRIVATE | Modifier.FINAL)) == 0)
                        .map(method -> method.getName() + Declaration.descriptorOf(method))
                        .toList();
            } catch (NoClassDefFoundError optionalDependency) {
                return List.of();
            }
        }
    };

    private final Class<?> start;
    private final boolean entersDeclared;
    private final RootPackage root;
    private final Map<String, Optional<Class<?>>> loaded = new HashMap<>();
    private final Map<Class<?>, Optional<ClassMethods>> classes = new HashMap<>();
    private final Set<Site> seen = new HashSet<>();
    private final Queue<Runnable> open = new ArrayDeque<>();
    private final Set<Class<?>> handled = new HashSet<>();
    private final Set<Site> virtualCalls = new HashSet<>();
    private final Map<Class<?>, Set<String>> readFields = new HashMap<>();
    private final Set<Class<?>> uninitialized = new LinkedHashSet<>();
    private final Set<Site> assignedFields = new HashSet<>();
    private final Set<Site> usedFields = new HashSet<>();

    /** The static fields whose objects the operation may change, and the classes whose fields it assigns outside constructors. */
    private final Set<Site> exposedFields = new HashSet<>();

    private final Set<Class<?>> changedTypes = new HashSet<>();
    private final Map<String, Long> hashes = new TreeMap<>();

    /** Whether all that the operation calls has been read, so that what follows is reached only through static initializers. */
    private boolean isInitializing;

    private Reach(Class<?> start, boolean entersDeclared) {
        this.start = start;
        this.entersDeclared = entersDeclared;
        this.root = new RootPackage(start);
        loaded.put(start.getName(), Optional.of(start));
    }

    /**
     * @param method a name and a descriptor; empty if an object of the class is the function
     * @param entersDeclared whether references to declared steps and workflows are followed, which have their own rules for deploys
     */
    static Result of(Class<?> type, String method, boolean entersDeclared) {
        return new Reach(type, entersDeclared).from(method);
    }

    private Result from(String method) {
        if (method.isEmpty()) {
            handle(start);
        } else {
            call(start, method, true);
        }
        while (!open.isEmpty() || !uninitialized.isEmpty()) {
            if (open.isEmpty()) {
                Class<?> next = uninitialized.iterator().next();
                uninitialized.remove(next);
                isInitializing = true;
                initialize(next);
            } else {
                open.remove().run();
            }
        }
        return new Result(
                method.isEmpty()
                        ? 0
                        : methodsOf(start).map(all -> all.hash(method)).orElse(0L),
                hashes.isEmpty() ? 0 : Sha256.prefix(hashes.toString().getBytes(StandardCharsets.UTF_8)),
                usedFields.stream()
                        .flatMap(field -> compared(field).stream())
                        .sorted(Comparator.comparing(StaticField::name))
                        .toList());
    }

    private Optional<StaticField> compared(Site site) {
        return StaticField.find(site.type(), site.member()).flatMap(field -> {
            boolean isOnlyRead = Contents.isContainer(field.getType())
                    ? !exposedFields.contains(site)
                    : Contents.isBean(field.getType())
                            && changedTypes.stream().noneMatch(type -> type.isAssignableFrom(field.getType()));
            return Modifier.isFinal(field.getModifiers()) && !(isOnlyRead && mayBeFilled(field))
                    ? Optional.empty()
                    : Optional.of(new StaticField(field, assignedFields.contains(site), isOnlyRead));
        });
    }

    /** Other final fields are never looked at, because that would initialize a class that may be meant only for workers. */
    private boolean mayBeFilled(Field field) {
        Class<?> owner = field.getDeclaringClass();
        Stream<Class<?>> users = Modifier.isPrivate(field.getModifiers())
                ? Stream.of(owner.getNestMembers())
                : Stream.concat(Stream.of(owner), root.usersOf(field).flatMap(name -> load(name).stream()));
        return users.flatMap(type -> methodsOf(type).stream())
                .flatMap(all -> all.names().stream()
                        .filter(method -> !method.equals(StaticInitializer.METHOD))
                        .flatMap(method -> all.references(method).stream()))
                .flatMap(code -> code.members().stream())
                .anyMatch(member -> member.kind() == References.Kind.READ_STATIC
                        && member.name().equals(field.getName())
                        && member.owner().equals(owner.getName()));
    }

    private Optional<Class<?>> load(String name) {
        return loaded.computeIfAbsent(name, _ -> root.hasCodeIn(name) ? ClassCode.load(name, start) : Optional.empty());
    }

    private boolean isOfProgram(Class<?> type) {
        return type == start || (type.getClassLoader() != null && root.hasCodeIn(type.getName()));
    }

    private Optional<ClassMethods> methodsOf(Class<?> type) {
        return classes.computeIfAbsent(type, _ -> isOfProgram(type) ? ClassMethods.of(type) : Optional.empty());
    }

    private void call(Class<?> owner, String method, boolean isVirtual) {
        boolean isOverridable = enter(owner, method);
        if (isVirtual
                && isOverridable
                && !Modifier.isFinal(owner.getModifiers())
                && virtualCalls.add(new Site(owner, method))) {
            Stream.concat(subtypesOf(owner), List.copyOf(handled).stream().filter(owner::isAssignableFrom))
                    .forEach(type -> enter(type, method));
        }
    }

    /** Visits the method that an object of this type has, and returns whether a subtype may have another. */
    private boolean enter(Class<?> type, String method) {
        for (Class<?> declaring = type; declaring != null; declaring = declaring.getSuperclass()) {
            Optional<References.OfMethod> found = visit(declaring, method);
            if (found.isPresent()) {
                return (found.get().flags() & (Modifier.STATIC | Modifier.PRIVATE | Modifier.FINAL)) == 0
                        && !method.startsWith("<");
            }
        }
        supertypesOf(type).filter(Class::isInterface).forEach(parent -> visit(parent, method));
        return true;
    }

    private Optional<References.OfMethod> visit(Class<?> type, String method) {
        Optional<References.OfMethod> found = methodsOf(type).flatMap(all -> all.references(method));
        if (found.isPresent() && seen.add(new Site(type, method))) {
            open.add(() -> read(type, method, found.get()));
        }
        return found;
    }

    private void read(Class<?> type, String method, References.OfMethod code) {
        if (type.isEnum() && (method.startsWith("values()") || method.startsWith("valueOf(Ljava/lang/String;)"))) {
            readConstants(type);
            return;
        }
        boolean isGenerated = code.isOfRecord() || (code.flags() & (AccessFlag.BRIDGE.mask() | Modifier.ABSTRACT)) != 0;
        // A lambda is a part of the method that contains it.
        if (!isGenerated && !Fingerprints.isLambda(method.substring(0, method.indexOf('(')))) {
            hashes.put(
                    type.getName() + "." + method, methodsOf(type).orElseThrow().hash(method));
        }
        if (!Modifier.isStatic(code.flags())) {
            handle(type);
        }
        if (!isInitializing && !method.startsWith("<init>")) {
            code.members().stream()
                    .filter(member -> member.kind() == References.Kind.WRITE_FIELD)
                    .forEach(member -> load(member.owner()).ifPresent(changedTypes::add));
        }
        follow(code, false);
    }

    private void follow(References.OfMethod code, boolean isInitializer) {
        code.types().forEach(name -> load(name).ifPresent(this::handle));
        for (Reference member : code.members()) {
            load(member.owner()).ifPresent(owner -> follow(owner, member, isInitializer));
        }
    }

    private void follow(Class<?> owner, Reference member, boolean isInitializer) {
        switch (member.kind()) {
            case CALL, VIRTUAL_CALL -> {
                if (owner.isEnum() && member.name().matches("ordinal|compareTo")) {
                    readConstants(owner);
                } else if (entersDeclared || !isDeclared(owner, member)) {
                    call(owner, member.name() + member.descriptor(), member.kind() == References.Kind.VIRTUAL_CALL);
                }
            }
            case READ_STATIC, QUERY_STATIC ->
                declaring(owner, member.name()).ifPresent(type -> {
                    readStatic(type, member.name());
                    if (!isInitializer) {
                        usedFields.add(new Site(type, member.name()));
                    }
                    if (!isInitializing && member.kind() == References.Kind.READ_STATIC) {
                        exposedFields.add(new Site(type, member.name()));
                    }
                });
            case WRITE_STATIC ->
                declaring(owner, member.name())
                        .filter(_ -> !isInitializing)
                        .ifPresent(type -> assignedFields.add(new Site(type, member.name())));
            case READ_FIELD, WRITE_FIELD, CLASS_LITERAL -> {
                // A constant travels by its name, and gets its fields from the static initializer.
                if (owner.isEnum()) {
                    readConstants(owner);
                }
            }
        }
    }

    private static boolean isDeclared(Class<?> owner, Reference member) {
        return member.isOperation()
                && !Fingerprints.isLambda(member.name())
                && ClassCode.resolve(
                                owner, new ClassFile.Call("", member.owner(), member.name(), member.descriptor(), ""))
                        .stream()
                        .anyMatch(method -> Declaration.of(method).isPresent());
    }

    private Optional<Class<?>> declaring(Class<?> owner, String field) {
        return supertypesOf(owner)
                .filter(type -> methodsOf(type)
                        .filter(all -> all.staticFields().contains(field))
                        .isPresent())
                .findFirst();
    }

    private void readStatic(Class<?> type, String field) {
        if (readFields.computeIfAbsent(type, _ -> new HashSet<>()).add(field)) {
            uninitialized.add(type);
        }
    }

    private void readConstants(Class<?> type) {
        methodsOf(type).ifPresent(all -> all.enumConstants().forEach(constant -> readStatic(type, constant)));
    }

    private void initialize(Class<?> type) {
        methodsOf(type)
                .filter(all -> all.names().contains(StaticInitializer.METHOD))
                .ifPresent(whole -> {
                    ClassMethods slice =
                            whole.initializing(Objects.requireNonNull(readFields.get(type)), root::hasCodeIn);
                    References.OfMethod code =
                            slice.references(StaticInitializer.METHOD).orElseThrow();
                    if (!code.members().isEmpty()) {
                        hashes.put(type.getName(), slice.hash(StaticInitializer.METHOD));
                        follow(code, true);
                    }
                });
    }

    /** Objects of this type may be passed to code outside the program, or be the receivers of calls that were seen before. */
    private void handle(Class<?> type) {
        if (!handled.add(type)) {
            return;
        }
        open.add(() -> {
            supertypesOf(type)
                    .filter(parent -> !isOfProgram(parent))
                    .flatMap(parent -> OVERRIDABLE.get(parent).stream())
                    .forEach(method -> call(type, method, type.isSealed()));
            if (type.isRecord()) {
                // A decoder calls the constructor.
                methodsOf(type).ifPresent(all -> visit(type, all.canonicalConstructor()));
            }
            List.copyOf(virtualCalls).stream()
                    .filter(call -> call.type().isAssignableFrom(type))
                    .forEach(call -> enter(type, call.member()));
            methodsOf(type)
                    .ifPresent(all ->
                            all.componentTypes().forEach(name -> load(name).ifPresent(this::handle)));
        });
    }

    /** The type itself comes first. */
    private static Stream<Class<?>> supertypesOf(Class<?> type) {
        return Stream.concat(
                        Stream.of(type),
                        Stream.concat(Stream.of(type.getInterfaces()), Stream.ofNullable(type.getSuperclass()))
                                .flatMap(Reach::supertypesOf))
                .distinct();
    }

    private Stream<Class<?>> subtypesOf(Class<?> type) {
        if (Modifier.isFinal(type.getModifiers())) {
            return Stream.empty();
        }
        return type.isSealed()
                ? Stream.of(type.getPermittedSubclasses())
                        .flatMap(each -> Stream.concat(Stream.of(each), subtypesOf(each)))
                : root.subtypesOf(type).flatMap(name -> load(name).stream());
    }
}
