package io.akkord.execution.code;

import io.akkord.api.internal.bytes.PackedReader;
import io.akkord.api.internal.bytes.PackedWriter;
import io.akkord.execution.operation.OperationMissingException;
import io.akkord.execution.value.ValueCodec;
import io.akkord.execution.value.type.CollectionCoercion;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Field;
import java.net.URLClassLoader;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;

/**
 * A variable of jshell. Its value travels in a file beside the shell's classes.
 *
 * @param owner the class whose static field it is
 */
record ShellVariable(String owner, String name) {

    static final String FILE = "META-INF/akkord/shell-variables";

    /** In place of the value of one that is left as its class makes it. */
    static final byte[] UNSET = {};

    /** Empty for null, and for a constant of the compiler's. */
    Optional<Object> valueIn(ClassLoader shell) throws IOException {
        try {
            Field field = fieldIn(shell);
            return field.isSynthetic() ? Optional.empty() : Optional.ofNullable(field.get(null));
        } catch (ReflectiveOperationException e) {
            throw new IOException("the shell's variable " + name + " cannot be read: " + e, e);
        }
    }

    /** Values of the shell's own types come last, the oldest first: their constructors may read other variables. */
    static byte[] write(Map<ShellVariable, byte[]> values) {
        PackedWriter out = new PackedWriter();
        values.entrySet().stream()
                .filter(each -> each.getValue().length > 0)
                .sorted(Comparator.comparing((Map.Entry<ShellVariable, byte[]> each) ->
                                !ShellReach.wrappersIn(each.getValue()).isEmpty())
                        .thenComparingInt(each -> each.getKey().snippet()))
                .forEach(each ->
                        out.text(each.getKey().owner).text(each.getKey().name).bytes(each.getValue()));
        return out.toBytes();
    }

    /** Sets the variables that came with a program, if any did. */
    static void restore(URLClassLoader program, ValueCodec codec) {
        if (program.findResource(FILE) == null) {
            return;
        }
        try (InputStream file = program.getResourceAsStream(FILE)) {
            PackedReader in = new PackedReader(file.readAllBytes());
            while (!in.atEnd()) {
                Field field = new ShellVariable(in.text(), in.text()).fieldIn(program);
                field.set(null, CollectionCoercion.fit(field.getType(), codec.decode(in.bytes())));
            }
        } catch (IOException | ReflectiveOperationException e) {
            throw new OperationMissingException("the shell's variables cannot be set on this worker: " + e, e);
        }
    }

    private int snippet() {
        return Integer.parseInt(owner.replaceAll("\\D", ""));
    }

    private Field fieldIn(ClassLoader loader) throws ReflectiveOperationException {
        Field field = Class.forName(owner, false, loader).getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }
}
