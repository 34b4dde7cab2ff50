package io.akkord.execution.code;

import io.akkord.core.protocol.CodePart;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** The {@link CodeFile}s that all nodes of a cluster reach. Safe for use by several threads and processes. */
public interface SharedCode {

    /** Those of the files that are not here. */
    List<String> lacking(List<String> hashes) throws IOException;

    /** Takes a part, also a second time; the index of the one that is wanted next, or {@link CodeStore#WHOLE}. */
    int take(CodePart part) throws IOException;

    /**
     * Copies a file as it is.
     *
     * @throws java.nio.file.NoSuchFileException if it is missing
     */
    void copy(String hash, Path to) throws IOException;
}
