package io.akkord.execution.log;

import io.akkord.api.internal.TaskLocals;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.util.concurrent.atomic.AtomicBoolean;

/** Copies what threads of tasks write to standard output and standard error, which includes the console appenders of loggers. */
public final class TaskOutput extends OutputStream {
    /** The encoding of the bytes that a sink gets. */
    public static final Charset CHARSET = charset();

    private static final ScopedValue<Sink> SINK = ScopedValue.newInstance();
    private static final AtomicBoolean CAPTURED = new AtomicBoolean();

    /** Takes the output of a thread. */
    public interface Sink {
        void write(byte[] bytes, int from, int length);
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

    /** Extends a carrier, so that it gives a sink what its calls write. */
    public static ScopedValue.Carrier copyTo(ScopedValue.Carrier others, Sink sink) {
        return others.where(SINK, sink);
    }

    @Override
    public void write(int value) {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int from, int length) {
        original.write(bytes, from, length);
        Sink sink = TaskLocals.valueOf(SINK);
        if (sink != null) {
            sink.write(bytes, from, length);
        }
    }

    @Override
    public void flush() {
        original.flush();
    }
}
