package io.akkord.execution.code;

import io.akkord.api.OperationRefusedException;
import io.akkord.core.graph.compiler.ValueEncoder;
import io.akkord.execution.bytecode.ClassFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What some operations and values need of jshell, as it is at one moment.
 *
 * <p>The shell wraps each snippet in a class: a variable is a static field there, a method a static method, a declared type a nested
 * class. Methods of wrappers are followed call by call, as the snippet that has a lambda also uses the session. A declared type may
 * be called in any way, so all its methods count once it is named. So no code that can run reads a variable that is left out, but by
 * reflection. One thread.
 */
final class ShellReach {

    private static final Pattern WRAPPER = Pattern.compile(Pattern.quote(ClassFile.SHELL_PREFIX) + "\\d+[A-Z]*");

    private static final Pattern DECLARED = Pattern.compile(WRAPPER.pattern() + "\\$\\p{javaJavaIdentifierPart}+");

    private final ClassLoader shell;
    private final ValueEncoder encoder;
    private final Map<String, ClassFile> classes = new HashMap<>();
    private final Map<ShellVariable, byte[]> variables = new HashMap<>();
    private final Set<ClassFile.Use> followed = new HashSet<>();

    ShellReach(ClassLoader shell, ValueEncoder encoder) {
        this.shell = shell;
        this.encoder = encoder;
    }

    /** The snippets that declare the types of an encoded value, which names them in plain text. */
    static List<String> wrappersIn(byte[] value) {
        return WRAPPER.matcher(new String(value, StandardCharsets.ISO_8859_1))
                .results()
                .map(MatchResult::group)
                .distinct()
                .toList();
    }

    void follow(ClassFile.Use use) throws IOException {
        if (!ClassFile.isOfShell(use.owner()) || !followed.add(use)) {
            return;
        }
        ClassFile owner = add(use.owner());
        if (!WRAPPER.matcher(use.owner()).matches()) {
            return;
        }
        switch (use.kind()) {
            case CALL -> followAll(owner.uses(use.name()::equals));
            case READ -> read(new ShellVariable(use.owner(), use.name()));
            case WRITE ->
                throw new OperationRefusedException("an operation assigns to the shell's variable " + use.name()
                        + ", of which a worker has only a copy; return the value instead");
        }
    }

    /** Passes over what only looks like a wrapper's name, in a text. */
    void addTypesOf(Collection<String> wrappers) throws IOException {
        for (String wrapper : wrappers) {
            if (exists(wrapper)) {
                add(wrapper);
            }
        }
    }

    private boolean exists(String name) {
        return shell.getResource(ClassFile.fileOf(name)) != null;
    }

    private void followAll(List<ClassFile.Use> uses) throws IOException {
        for (ClassFile.Use use : uses) {
            follow(use);
        }
    }

    private ClassFile add(String name) throws IOException {
        ClassFile known = classes.get(name);
        if (known != null) {
            return known;
        }
        ClassFile file = ClassFile.of(shell, name);
        classes.put(name, file);

        for (String other : file.names()) {
            if ((DECLARED.matcher(other).matches() || name.startsWith(other + "$")) && exists(other)) {
                add(other);
            }
        }
        if (DECLARED.matcher(name).matches()) {
            followAll(file.uses(method -> true));
        }
        return file;
    }

    private void read(ShellVariable variable) throws IOException {
        Optional<Object> value = variable.valueIn(shell);
        byte[] encoded = value.map(
                        each -> encoder.value(each, () -> "an operation uses the shell's variable " + variable.name()))
                .orElse(ShellVariable.UNSET);
        variables.put(variable, encoded);
        addTypesOf(wrappersIn(encoded));
    }

    Set<String> classes() {
        return new TreeSet<>(classes.keySet());
    }

    CodeFile pack() throws IOException {
        PackedJar jar = new PackedJar("the classes and variables of the shell");
        for (Map.Entry<String, ClassFile> each : classes.entrySet()) {
            jar.add(ClassFile.fileOf(each.getKey()), each.getValue().bytes());
        }
        jar.add(ShellVariable.FILE, ShellVariable.write(variables));
        return jar.finish().orElseThrow();
    }

    /** Something here that an earlier one lacks, or has otherwise. */
    Optional<String> beyond(ShellReach earlier) {
        Stream<String> changed = variables.keySet().stream()
                .filter(each -> !Arrays.equals(variables.get(each), earlier.variables.get(each)))
                .map(each -> "the current value of " + each.name());
        Stream<String> written = classes.entrySet().stream()
                .filter(each -> !earlier.has(each.getKey(), each.getValue()))
                .map(each -> "the current code of " + each.getKey());
        return Stream.concat(changed, written).findFirst();
    }

    private boolean has(String name, ClassFile file) {
        ClassFile own = classes.get(name);
        return own != null && Arrays.equals(own.bytes(), file.bytes());
    }
}
