package io.akkord.stream.internal;

import java.io.IOException;

/** A sink in which a repeated result may not replace the earlier one. */
public interface AppendingSink {

    /** Whether it has records that would stay beside their repetitions. */
    boolean keepsRecords() throws IOException;
}
