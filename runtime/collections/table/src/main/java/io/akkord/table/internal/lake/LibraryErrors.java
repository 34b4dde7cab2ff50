package io.akkord.table.internal.lake;

import io.akkord.table.schema.TableException;
import java.nio.file.FileSystemException;
import java.util.LinkedHashSet;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;

/** The libraries wrap every failure, also those of Akkord's own storage, whose messages are the helpful ones. */
public final class LibraryErrors {
    private LibraryErrors() {}

    /** @param table such as "The Delta table /data/orders" */
    public static TableException of(String table, RuntimeException failure, UnaryOperator<String> rewording) {
        Set<String> messages = new LinkedHashSet<>();
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof TableException own) {
                return own;
            } else if (cause instanceof FileSystemException) {
                return new TableException(table + " cannot be read: " + cause.getMessage(), cause);
            }
            String message = Objects.requireNonNullElse(cause.getMessage(), cause.toString())
                    .lines()
                    .findFirst()
                    .orElse("");
            if (messages.stream().noneMatch(outer -> outer.contains(message))) {
                messages.add(message);
            }
        }
        return new TableException(table + " cannot be read: " + rewording.apply(String.join(": ", messages)), failure);
    }
}
