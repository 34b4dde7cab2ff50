package io.akkord.core.graph;

/**
 * The layout of an operation's fingerprint: a tag, a hash of the operation's own instructions, and a hash of all that
 * these reach. An older fingerprint is a hash of the whole class file.
 *
 * <p>The tag says how the instructions were hashed, and how far the second hash goes. A portable fingerprint leaves out
 * the choices of the compiler, and never equals an exact one. Both end at the operation's class. New graphs have
 * fingerprints of the program, which are portable and cover its other classes too.
 */
public final class CodeFingerprint {

    private static final long EXACT = 0xC3;
    private static final long PORTABLE = 0xC4;
    private static final long OF_PROGRAM = 0xC5;
    private static final int BITS = 28;
    private static final long MASK = (1L << BITS) - 1;

    private CodeFingerprint() {}

    public static long of(long own, long reached) {
        return tagged(EXACT, own, reached);
    }

    public static long portable(long own, long reached) {
        return tagged(PORTABLE, own, reached);
    }

    public static long ofProgram(long own, long reached) {
        return tagged(OF_PROGRAM, own, reached);
    }

    private static long tagged(long tag, long own, long reached) {
        return (tag << (2 * BITS)) | ((own & MASK) << BITS) | (reached & MASK);
    }

    /** Whether a fingerprint has this layout. That of about one class file in 85 seems to have it too. */
    public static boolean is(long fingerprint) {
        return (fingerprint >>> (2 * BITS)) == EXACT || isPortable(fingerprint);
    }

    public static boolean isPortable(long fingerprint) {
        return (fingerprint >>> (2 * BITS)) == PORTABLE || coversProgram(fingerprint);
    }

    public static boolean coversProgram(long fingerprint) {
        return (fingerprint >>> (2 * BITS)) == OF_PROGRAM;
    }

    /** The part that identifies a lambda, whatever its generated name is. */
    public static long identity(long fingerprint) {
        return coversProgram(fingerprint) ? portable(fingerprint >>> BITS, 0) : fingerprint & ~MASK;
    }

    /** Whether both operations have the same instructions, even if methods that they call differ. */
    public static boolean haveSameInstructions(long one, long other) {
        return is(one) && identity(one) == identity(other);
    }

    /** Whether the operation is a lambda that a worker with this fingerprint for it does not have. */
    public static boolean isLost(OperationSpec spec, long present) {
        return spec.lambda() && !haveSameInstructions(spec.fingerprint(), present);
    }
}
