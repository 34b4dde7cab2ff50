package io.akkord.actors.client;

import io.akkord.api.Attributes;
import io.akkord.api.Operation;
import io.akkord.api.OperationRefusedException;
import io.akkord.api.Task;
import io.akkord.api.internal.Snapshot;
import io.akkord.core.attribute.AttributeKeys;
import io.akkord.core.graph.Conventions;
import io.akkord.core.graph.OperationSpec;
import io.akkord.core.graph.ProgramCode;
import io.akkord.core.graph.Provenance;
import io.akkord.core.graph.compiler.ValueEncoder;
import io.akkord.execution.code.ProgramOrigin;
import io.akkord.execution.code.ProvidedVersions;
import io.akkord.execution.code.ShellCode;
import io.akkord.execution.operation.OperationEncoder;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The encoder of one graph whose program sends its code: it sees where the operations come from. Code that cannot be sent stops
 * nothing here, as workers may have it; one that does not tells the reason. One thread at a time.
 */
final class SendingEncoder implements ValueEncoder {

    private final ValueEncoder encoder;
    private final CodeSender sender;
    private final List<Class<?>> callers;
    private final Provenance provenance;
    private final @Nullable ShellCode shell;
    private final Set<Class<?>> sources = new LinkedHashSet<>();
    private final Set<ProgramCode.ClassVersion> classes = new LinkedHashSet<>();

    /** @param callers the user's classes that opened the session */
    SendingEncoder(OperationEncoder encoder, CodeSender sender, List<Class<?>> callers, Provenance provenance) {
        this.provenance = provenance;
        this.encoder = encoder.within(this);
        this.sender = sender;
        this.callers = callers;
        this.shell = callers.stream()
                .filter(caller -> ShellCode.has(caller.getName()))
                .findFirst()
                .map(caller -> new ShellCode(caller.getClassLoader(), encoder))
                .orElse(null);
    }

    @Override
    public OperationSpec operation(Operation operation, Task.Kind kind) {
        OperationSpec spec = encoder.operation(operation, kind);
        if (shell != null) {
            shell.add(spec);
        }
        if (ShellCode.has(spec.className())) {
            if (shell == null) {
                throw new OperationRefusedException(
                        "operation " + spec.displayName()
                                + " was written in jshell, but its session was not opened there; call Akkord.connect() in the shell");
            }
            // The shell changes classes in place, so workers compare no fingerprints of them.
            return spec.isVersioned() ? spec : spec.withFingerprint(0);
        }
        if (sources.contains(operation.getClass()) || !ProgramOrigin.isUsers(operation.getClass())) {
            return spec;
        }
        sources.add(operation.getClass());
        if (spec.fingerprint() != 0) {
            classes.add(
                    new ProgramCode.ClassVersion(spec.className(), OperationEncoder.classFingerprint(operation, spec)));
        }
        return spec;
    }

    @Override
    public Task<?> asStored(Task<?> task) {
        return encoder.asStored(task);
    }

    @Override
    public Conventions conventions() {
        return encoder.conventions();
    }

    @Override
    public long valueCode() {
        return encoder.valueCode();
    }

    @Override
    public Object restore(Snapshot snapshot, Object present) {
        return encoder.restore(snapshot, present);
    }

    @Override
    public void requireNoStepCall(Operation operation, OperationSpec spec) {
        encoder.requireNoStepCall(operation, spec);
    }

    @Override
    public byte[] value(Object value, Supplier<String> path) {
        byte[] encoded = encoder.value(value, path);
        if (shell != null) {
            shell.addValue(encoded);
        }
        return encoded;
    }

    /** Operations of the shell have no fingerprint, although they are the user's. */
    @Override
    public boolean marksMerged(OperationSpec operation) {
        return encoder.marksMerged(ShellCode.has(operation.className()) ? operation.withFingerprint(1) : operation);
    }

    @Override
    public void requireSameProgram() {
        if (shell != null) {
            shell.requirePacked();
        }
    }

    /** Waits until the cluster has the code. */
    @Override
    public ProgramCode program() {
        return code().from(provenance);
    }

    private ProgramCode code() {
        if (sources.isEmpty() && callers.isEmpty()) {
            return ProgramCode.NONE;
        }
        try {
            ProgramOrigin origin = ProgramOrigin.of(sources, callers);
            String hash = shell == null ? sender.send(origin) : sender.send(origin, shell.pack());
            return new ProgramCode(
                    hash,
                    "",
                    named(),
                    Attributes.NONE.with(AttributeKeys.LIBRARIES, ProvidedVersions.of(origin.loader())));
        } catch (IOException e) {
            return new ProgramCode("", String.valueOf(e.getMessage()), named());
        }
    }

    /** Without any operation of the user's, values and later tasks may still need the program. */
    private List<ProgramCode.ClassVersion> named() {
        if (shell != null) {
            // No worker has these, so each takes what is sent.
            shell.classes().forEach(name -> classes.add(new ProgramCode.ClassVersion(name, 0)));
        }
        if (!classes.isEmpty()) {
            return List.copyOf(classes);
        }
        Class<?> any = callers.isEmpty() ? sources.iterator().next() : callers.getFirst();
        return List.of(new ProgramCode.ClassVersion(any.getNestHost().getName(), 0));
    }
}
