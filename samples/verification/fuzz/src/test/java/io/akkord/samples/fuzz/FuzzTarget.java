package io.akkord.samples.fuzz;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/** A parser, with what must hold for any input that it is given. */
public interface FuzzTarget extends AutoCloseable {

    /** Returns valid inputs, from which the fuzzer derives all others. */
    List<byte[]> seeds() throws IOException;

    /**
     * Parses the input and checks the result. Whatever this throws is a finding.
     *
     * @param input has at least one byte
     * @return false if the parser has refused the input with a clear error
     */
    boolean accepts(byte[] input) throws Exception;

    @Override
    default void close() throws IOException {}

    /** Returns an input whose first byte chooses among the variants of a target. */
    static byte[] variant(int number, byte[] rest) {
        return ByteBuffer.allocate(1 + rest.length).put((byte) number).put(rest).array();
    }
}
