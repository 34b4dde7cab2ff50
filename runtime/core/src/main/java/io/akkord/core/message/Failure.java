package io.akkord.core.message;

import io.akkord.api.internal.Redaction;
import io.akkord.api.internal.UnicodeText;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * An exception as it travels and is journaled: bounded text, never an object. Lone surrogates are replaced with
 * U+FFFD, so that every failure can be encoded.
 *
 * @param type class name
 * @param message its message; empty if it had none
 * @param stack one entry a frame: {@code class|method|file|line}, the outermost last; behind them its {@link Note}s
 * @param causes the cause if there is one, as a list of at most one
 */
public record Failure(String type, String message, List<String> stack, List<Failure> causes) {

    private static final int SUMMARY_CHARS = 500;

    /** What a failure says beside its exception. Notes are stored among the frames, where every build keeps them. */
    public enum Note {
        /** The encoded fields of the exception. */
        FIELDS("#fields "),
        /** The names of the superclasses of the exception, separated by spaces. */
        SUPERCLASSES("#extends "),
        /** The task could not decode a value with the classes of its worker. */
        UNDECODABLE("#undecodable "),
        /** The worker does not have the operation of the task. */
        MISSING_CODE("#missing-code "),
        /** The worker cannot fetch the code that was sent with the graph, and will say when it can. */
        MISSING_PROGRAM("#missing-program "),
        /** The task is an effect that has returned, but its result cannot be kept. */
        RETURNED("#returned "),
        /** The job has spilled more than the disk takes. */
        DISK_FULL("#disk-full ");

        private final String prefix;

        Note(String prefix) {
            this.prefix = prefix;
        }
    }

    public Failure {
        type = UnicodeText.replaceLoneSurrogates(type);
        message = UnicodeText.replaceLoneSurrogates(message);
        stack = stack.stream().map(UnicodeText::replaceLoneSurrogates).toList();
        causes = List.copyOf(causes);
    }

    /** A failure that the runtime itself found, without a stack. */
    public static Failure of(String type, String message) {
        return new Failure(type, Redaction.credentials(message), List.of(), List.of());
    }

    /** The stack without the notes. */
    public List<String> frames() {
        return stack.stream().filter(entry -> !entry.startsWith("#")).toList();
    }

    public Optional<String> note(Note note) {
        return stack.stream()
                .filter(entry -> entry.startsWith(note.prefix))
                .map(entry -> entry.substring(note.prefix.length()))
                .findFirst();
    }

    public Failure with(Note note, String text) {
        return new Failure(
                type,
                message,
                Stream.concat(stack.stream(), Stream.of(note.prefix + text)).toList(),
                causes);
    }

    /** An entry of {@link #frames} as a stack trace prints it. */
    public static String displayFrame(String frame) {
        String[] parts = frame.split("\\|", -1);
        return parts.length == 4 ? parts[0] + "." + parts[1] + "(" + parts[2] + ":" + parts[3] + ")" : frame;
    }

    /** The exception and its root cause on one short line, without secrets. */
    public String summary() {
        Failure root = this;
        while (!root.causes.isEmpty()) {
            root = root.causes.getFirst();
        }
        String text = toString().contains(root.toString()) ? toString() : this + ", caused by " + root;
        return UnicodeText.abbreviate(text, SUMMARY_CHARS, "…").replaceAll("\\s+", " ");
    }

    /** For display, so it also masks what only looks like a secret, which the exception that a program gets keeps. */
    @Override
    public String toString() {
        return message.isEmpty() ? type : type + ": " + Redaction.text(message);
    }
}
