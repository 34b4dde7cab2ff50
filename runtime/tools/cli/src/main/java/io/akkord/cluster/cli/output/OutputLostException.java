package io.akkord.cluster.cli.output;

import io.akkord.api.AkkordException;

/** Data could not be written to standard output, so that nobody needs the rest of the command. */
public final class OutputLostException extends AkkordException {
    private static final long serialVersionUID = 1L;

    OutputLostException() {
        super("standard output accepts no more data");
    }
}
