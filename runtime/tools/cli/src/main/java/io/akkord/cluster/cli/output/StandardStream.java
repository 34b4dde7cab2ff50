package io.akkord.cluster.cli.output;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;

/** Standard output or standard error of this process. */
final class StandardStream extends PrintStream {

    private final FileOutputStream file;

    StandardStream(FileDescriptor descriptor) {
        this(new FileOutputStream(descriptor));
    }

    private StandardStream(FileOutputStream file) {
        super(file, true, StandardCharsets.UTF_8);
        this.file = file;
    }

    /** Whether it leads to another process or a terminal; a position has only what is stored. */
    boolean isPipe() {
        try {
            return file.getChannel().position() < 0;
        } catch (IOException e) {
            return true;
        }
    }
}
