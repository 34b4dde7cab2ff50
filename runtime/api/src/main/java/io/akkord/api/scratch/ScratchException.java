package io.akkord.api.scratch;

import java.io.IOException;
import java.nio.file.Path;

/** This machine's disk did not take a blob; nothing is wrong with where its bytes came from. */
public final class ScratchException extends IOException {
    ScratchException(Path file, IOException cause) {
        super(
                "the scratch file " + file + " cannot be written: " + cause.getMessage()
                        + "; make room there, or set akkord.storage.spill to a folder on a larger disk",
                cause);
    }
}
