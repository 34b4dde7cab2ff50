package io.akkord.actors.client;

import io.akkord.api.Operation;
import io.akkord.api.OperationRefusedException;
import io.akkord.api.Task;
import io.akkord.core.graph.OperationSpec;
import io.akkord.core.graph.ProgramCode;
import io.akkord.core.graph.compiler.ValueEncoder;
import io.akkord.execution.code.ProgramOrigin;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The encoder of one graph whose program sends its code: it sees where the operations come from. Code that cannot be sent stops
 * nothing here, as workers may have it; one that does not tells the reason. One thread at a time.
 */
final class SendingEncoder implements ValueEncoder {

    private static final String OF_JSHELL = "REPL.$JShell$";

    private final ValueEncoder encoder;
    private final CodeSender sender;
    private final List<Class<?>> callers;
    private final Set<Class<?>> sources = new LinkedHashSet<>();
    private final Set<ProgramCode.ClassVersion> classes = new LinkedHashSet<>();

    /** @param callers the user's classes that opened the session */
    SendingEncoder(ValueEncoder encoder, CodeSender sender, List<Class<?>> callers) {
        this.encoder = encoder;
        this.sender = sender;
        this.callers = callers;
    }

    @Override
    public OperationSpec operation(Operation operation, Task.Kind kind) {
        OperationSpec spec = encoder.operation(operation, kind);
        if (spec.className().startsWith(OF_JSHELL)) {
            throw new OperationRefusedException(
                    "operation " + spec.displayName()
                            + " was written in jshell and cannot travel: on a worker the shell's variables would be empty."
                            + " Put it in a jar on the shell's class path, start it as java Program.java, or use Akkord.local()");
        }
        if (sources.contains(operation.getClass()) || !ProgramOrigin.isUsers(operation.getClass())) {
            return spec;
        }
        sources.add(operation.getClass());
        if (spec.fingerprint() != 0) {
            classes.add(new ProgramCode.ClassVersion(spec.className(), spec.fingerprint()));
        }
        return spec;
    }

    @Override
    public byte[] value(Object value, Supplier<String> path) {
        return encoder.value(value, path);
    }

    /** Waits until the cluster has the code. */
    @Override
    public ProgramCode program() {
        if (sources.isEmpty() && callers.isEmpty()) {
            return ProgramCode.NONE;
        }
        try {
            return new ProgramCode(sender.send(ProgramOrigin.of(sources, callers)), "", named());
        } catch (IOException e) {
            return new ProgramCode("", String.valueOf(e.getMessage()), named());
        }
    }

    /** Without any operation of the user's, values and later tasks may still need the program. */
    private List<ProgramCode.ClassVersion> named() {
        if (!classes.isEmpty()) {
            return List.copyOf(classes);
        }
        Class<?> any = callers.isEmpty() ? sources.iterator().next() : callers.get(0);
        return List.of(new ProgramCode.ClassVersion(any.getNestHost().getName(), 0));
    }
}
