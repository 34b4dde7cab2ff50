package io.akkord.cluster.cli.output;

import java.io.FileDescriptor;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;

/**
 * Where a command writes: data to standard output, messages for people to standard error. On a terminal there are colours
 * and bars that move in place; in a file or pipe there are plain lines. Safe for use by several threads.
 */
public final class Terminal {

    private static final String BOLD_RED = "\u001b[1;31m";
    private static final String PLAIN = "\u001b[0m";

    private final PrintStream data;
    private final PrintStream messages;
    private final boolean interactive;
    private final boolean colours;

    /**
     * A terminal on other streams, for tests.
     *
     * @param interactive whether a person watches the messages as they come
     * @param colours whether messages may have colours
     */
    public Terminal(PrintStream data, PrintStream messages, boolean interactive, boolean colours) {
        this.data = data;
        this.messages = messages;
        this.interactive = interactive;
        this.colours = colours;
    }

    /**
     * The terminal of this process. The launcher says by {@code AKKORD_TTY} whether standard error is one; {@code NO_COLOR}
     * and {@code TERM=dumb} turn colours off.
     */
    public static Terminal system() {
        boolean tty = "1".equals(System.getenv("AKKORD_TTY"));
        boolean dumb = "dumb".equals(System.getenv("TERM"));
        return new Terminal(
                new StandardStream(FileDescriptor.out),
                new StandardStream(FileDescriptor.err),
                tty && !dumb,
                tty && !dumb && System.getenv("NO_COLOR") == null);
    }

    /**
     * A line of data.
     *
     * @throws OutputLostException if it could not be written
     */
    public void data(Object line) {
        data.println(line);
        requireData();
    }

    /** For data as bytes; its methods throw as {@link #data} does, and closing it does nothing. */
    public OutputStream dataStream() {
        return new OutputStream() {
            @Override
            public void write(int value) {
                write(new byte[] {(byte) value}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) {
                data.write(bytes, offset, length);
                requireData();
            }
        };
    }

    private void requireData() {
        if (hasLostData()) {
            throw new OutputLostException();
        }
    }

    /** Whether some data could not be written; the stream keeps that to itself until it is asked. */
    public boolean hasLostData() {
        return data.checkError();
    }

    /** Says that data were lost, unless it was their reader who wanted no more, as {@code head} does. */
    public void sayLost() {
        if (!(data instanceof StandardStream stream && stream.isPipe())) {
            error("not all data could be written to standard output. Free up space at its destination,"
                    + " and run the command again");
        }
    }

    /** A line for people. */
    public void say(String line) {
        messages.println(line);
    }

    /** What went wrong, its last sentence being what to do about it. */
    public void error(String message) {
        messages.println((colours ? BOLD_RED + "error:" + PLAIN : "error:") + " " + message);
    }

    /** Shows how far something is. */
    public ProgressBar progress(String label, long total) {
        return new ProgressBar(this, label, total);
    }

    public boolean hasColours() {
        return colours;
    }

    /** Whether a person watches the messages as they come. */
    public boolean isInteractive() {
        return interactive;
    }

    /** Text without a line end, for what moves in place. */
    void inPlace(String text) {
        messages.print(text);
        messages.flush();
    }

    public PrintStream messages() {
        return messages;
    }

    public PrintWriter dataWriter() {
        return new PrintWriter(data, true, StandardCharsets.UTF_8);
    }

    public PrintWriter messageWriter() {
        return new PrintWriter(messages, true, StandardCharsets.UTF_8);
    }
}
