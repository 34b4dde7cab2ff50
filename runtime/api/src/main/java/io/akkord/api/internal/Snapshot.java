package io.akkord.api.internal;

import io.akkord.api.Operation;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The state of a mutable argument, or of an operation's captured values, at the time when its task was built. */
public interface Snapshot {

    /** Implemented beside the codec. Both methods return null if there is nothing to keep. */
    interface Taker {
        @Nullable
        Snapshot ofValue(Object value, @Nullable Operation reader);

        @Nullable
        Snapshot ofCaptured(Operation operation);
    }

    /** @param reader the operation that gets the value, if it is known */
    static @Nullable Snapshot ofValue(Object value, @Nullable Operation reader) {
        boolean isScalar =
                value instanceof Integer || value instanceof Long || value instanceof String || value instanceof Double;
        return isScalar || Holder.TAKER == null ? null : Holder.TAKER.ofValue(value, reader);
    }

    static @Nullable Snapshot ofCaptured(Optional<Operation> operation) {
        return operation.isEmpty() || Holder.TAKER == null ? null : Holder.TAKER.ofCaptured(operation.get());
    }

    /** Finds the taker by its name, because a merged jar may have lost the files of its services. */
    final class Holder {
        /** Null if only the API is present, which can run no task. */
        private static final @Nullable Taker TAKER = find();

        private Holder() {}

        private static @Nullable Taker find() {
            try {
                return Class.forName("io.akkord.execution.operation.Snapshots")
                        .asSubclass(Taker.class)
                        .getConstructor()
                        .newInstance();
            } catch (ClassNotFoundException _) {
                return null;
            } catch (ReflectiveOperationException e) {
                throw new LinkageError("the jar of Akkord's runtime is incomplete", e);
            }
        }
    }
}
