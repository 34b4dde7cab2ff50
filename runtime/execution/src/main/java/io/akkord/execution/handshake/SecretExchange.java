package io.akkord.execution.handshake;

import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Optional;

/**
 * One end of the exchange by which two ends of a connection prove to each other that they know the same secret, apart
 * from the connection itself. The one who connects says a magic (4 bytes) and a random number (32); the other one
 * another number and its proof (32); the first one its own. A proof signs the role, both numbers, and the address at
 * which the one listens: so a third party that took a dead node's port cannot pass the exchange on to a living one. For
 * one thread at a time.
 */
public final class SecretExchange {

    private static final byte[] MAGIC = {'A', 'K', 'S', '1'};
    private static final int NUMBER = ClusterSecret.LEAST_BYTES;
    private static final int PROOF = 32;
    /** Lengths of what is said in turn; the one who connects begins. */
    private static final int[] LENGTHS = {MAGIC.length + NUMBER, NUMBER + PROOF, PROOF};

    private static final byte[] CONNECTING = {0};
    private static final byte[] LISTENING = {1};

    private final ClusterSecret secret;
    private final boolean connects;
    private final byte[] address;
    private final byte[] own = ClusterSecret.random();
    private byte[] others = {};
    private int said;

    private SecretExchange(ClusterSecret secret, boolean connects, InetSocketAddress listener) {
        if (listener.isUnresolved()) {
            throw new IllegalArgumentException("cannot resolve the address of " + listener.getHostString());
        }
        this.secret = secret;
        this.connects = connects;
        byte[] host = listener.getAddress().getAddress();
        this.address = ByteBuffer.allocate(host.length + Integer.BYTES)
                .put(host)
                .putInt(listener.getPort())
                .array();
    }

    /**
     * The end that connects.
     *
     * @param listener resolved address to which it connected
     */
    public static SecretExchange connecting(ClusterSecret secret, InetSocketAddress listener) {
        return new SecretExchange(secret, true, listener);
    }

    /**
     * The end that listens.
     *
     * @param listener resolved address by which others reach it
     */
    public static SecretExchange listening(ClusterSecret secret, InetSocketAddress listener) {
        return new SecretExchange(secret, false, listener);
    }

    /** Whether both have proved that they know the secret. */
    public boolean isDone() {
        return said == LENGTHS.length;
    }

    /**
     * What it means that the other end has hung up.
     *
     * @return nothing if it only looked whether somebody listens
     */
    public Optional<IOException> brokenOff() {
        if (connects) {
            return Optional.of(new EOFException(
                    "it closed the connection without proving that it belongs to the same cluster. It may"
                            + " require certificates (--certs DIR), be shutting down, or not be a node of this"
                            + " release"));
        }
        // Who finds that this end knows another secret hangs up.
        return said == 0 || isDone() ? Optional.empty() : Optional.of(NotAdmittedException.ofHangUp(secret));
    }

    /** How many bytes {@link #hear} is to get next; 0 if it is this end's turn to {@link #say} something, or all is done. */
    public int awaited() {
        boolean speaks = (said % 2 == 0) == connects;
        return isDone() || speaks ? 0 : LENGTHS[said];
    }

    /** What this end says next. */
    public byte[] say() {
        byte[] next = switch (said) {
            case 0 -> join(MAGIC, own);
            case 1 -> join(own, proof(LISTENING));
            default -> proof(CONNECTING);
        };
        said++;
        return next;
    }

    /**
     * Takes what the other end has said.
     *
     * @throws NotAdmittedException if it does not know the secret
     * @throws EOFException if that is less than was awaited
     */
    public void hear(byte[] words) throws IOException {
        if (words.length < awaited()) {
            throw new EOFException("the connection ended");
        }
        boolean right = switch (said) {
            case 0 -> {
                others = Arrays.copyOfRange(words, MAGIC.length, words.length);
                yield Arrays.equals(MAGIC, Arrays.copyOf(words, MAGIC.length));
            }
            case 1 -> {
                others = Arrays.copyOf(words, NUMBER);
                yield isProof(LISTENING, Arrays.copyOfRange(words, NUMBER, words.length));
            }
            default -> isProof(CONNECTING, words);
        };
        if (!right) {
            throw connects ? NotAdmittedException.byListener(secret) : NotAdmittedException.ofStranger(secret);
        }
        said++;
    }

    private boolean isProof(byte[] role, byte[] words) {
        return MessageDigest.isEqual(proof(role), words);
    }

    private byte[] proof(byte[] role) {
        return connects ? secret.sign(role, own, others, address) : secret.sign(role, others, own, address);
    }

    private static byte[] join(byte[] first, byte[] second) {
        byte[] both = Arrays.copyOf(first, first.length + second.length);
        System.arraycopy(second, 0, both, first.length, second.length);
        return both;
    }
}
