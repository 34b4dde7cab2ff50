package io.akkord.execution.log;

import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** Copies what threads of tasks write to standard output and standard error, which includes the console appenders of loggers. */
public final class TaskOutput extends OutputStream {
    /** The encoding of the bytes that a sink gets. */
    public static final Charset CHARSET = charset();

    private static final ThreadLocal<@Nullable Sink> SINK = new ThreadLocal<>();
    private static final AtomicBoolean CAPTURED = new AtomicBoolean();

    /** Takes the output of a thread. */
    public interface Sink {
        void write(byte[] bytes, int from, int length);
    }

    /** Ends the copying when it is closed. */
    public interface Binding extends AutoCloseable {
        @Override
        void close();
    }

    private final PrintStream original;

    private TaskOutput(PrintStream original) {
        this.original = original;
    }

    private static Charset charset() {
        String name = System.getProperty("stdout.encoding", System.getProperty("sun.stdout.encoding"));
        return name != null && Charset.isSupported(name) ? Charset.forName(name) : Charset.defaultCharset();
    }

    /** Replaces both streams of this process, once. Everything still arrives where it did before. */
    @SuppressWarnings("SystemOut") // It prints nothing of its own.
    public static void capture() {
        if (!CAPTURED.getAndSet(true)) {
            System.setOut(copying(System.out));
            System.setErr(copying(System.err));
        }
    }

    static PrintStream copying(PrintStream original) {
        return new PrintStream(new TaskOutput(original), true, CHARSET);
    }

    /** Gives a sink what this thread writes from now on. */
    public static Binding copyTo(Sink sink) {
        SINK.set(sink);
        return SINK::remove;
    }

    @Override
    public void write(int value) {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int from, int length) {
        original.write(bytes, from, length);
        Sink sink = SINK.get();
        if (sink != null) {
            sink.write(bytes, from, length);
        }
    }

    @Override
    public void flush() {
        original.flush();
    }
}
