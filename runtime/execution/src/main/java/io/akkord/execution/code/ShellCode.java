package io.akkord.execution.code;

import io.akkord.api.OperationRefusedException;
import io.akkord.core.graph.OperationSpec;
import io.akkord.core.graph.compiler.ValueEncoder;
import io.akkord.execution.bytecode.ClassFile;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.Set;

/** What one graph takes with it from jshell: the classes that it needs, and the variables that these read. One thread at a time. */
public final class ShellCode {

    private final ClassLoader shell;
    private final ValueEncoder encoder;
    private final Set<ClassFile.Use> operations = new LinkedHashSet<>();
    private final Set<String> declarations = new LinkedHashSet<>();
    private ShellReach sent;

    /** @param shell the loader of the shell's classes */
    public ShellCode(ClassLoader shell, ValueEncoder encoder) {
        this.shell = shell;
        this.encoder = encoder;
        this.sent = new ShellReach(shell, encoder);
    }

    /** Whether a class was written in a shell. */
    public static boolean has(String className) {
        return ClassFile.isOfShell(className);
    }

    public void add(OperationSpec operation) {
        operations.add(new ClassFile.Use(ClassFile.Kind.CALL, operation.className(), operation.methodName()));
        addValue(operation.captured());
    }

    public void addValue(byte[] encoded) {
        declarations.addAll(ShellReach.wrappersIn(encoded));
    }

    /**
     * A jar of all that is needed, as it is now.
     *
     * @throws OperationRefusedException if a variable is assigned to, or its value cannot travel
     */
    public CodeFile pack() throws IOException {
        sent = reach();
        return sent.pack();
    }

    /** The names of the classes that were packed. */
    public Set<String> classes() {
        return sent.classes();
    }

    /** @throws OperationRefusedException if the graph needs more by now than was packed, or the shell has changed some of it */
    public void requirePacked() {
        reach().beyond(sent).ifPresent(what -> {
            throw new OperationRefusedException("this open graph lacks " + what
                    + ": it keeps the shell definitions that its first tasks needed. Open another"
                    + " graph, and pass changing values as arguments");
        });
    }

    private ShellReach reach() {
        ShellReach reach = new ShellReach(shell, encoder);
        try {
            for (ClassFile.Use operation : operations) {
                reach.follow(operation);
            }
            reach.addTypesOf(declarations);
        } catch (IOException e) {
            throw new OperationRefusedException(
                    "the code written in this shell cannot be sent to workers: " + e.getMessage());
        }
        return reach;
    }
}
