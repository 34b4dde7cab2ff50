package io.akkord.persistence.leveldb.file;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * Snappy's raw format, in which LevelDB compresses blocks: the plain length, then literals and copies of earlier bytes. The
 * two low bits of an element's first byte give its kind. The libraries for this format need native code or {@code Unsafe}.
 */
final class Snappy {

    private static final int LITERAL = 0;
    private static final int NEAR_COPY = 1;
    private static final int COPY = 2;
    private static final int LONGEST_SHORT_LITERAL = 60;
    private static final int LONGEST_COPY = 64;
    private static final int FARTHEST_COPY = 0xFFFF;
    private static final int HASH_BITS = 11;

    private Snappy() {}

    /** Throws an unchecked exception if the bytes are not in this format. */
    static byte[] unpack(ByteBuffer in) {
        long length = Varints.next(in);
        if (length < 0 || length > Math.min(Integer.MAX_VALUE, (long) LONGEST_COPY * in.remaining())) {
            throw new IllegalArgumentException("a compressed block cannot have " + length + " bytes");
        }
        byte[] plain = new byte[(int) length];
        int at = 0;
        while (in.hasRemaining()) {
            at += unpackElement(in, plain, at);
        }
        if (at != length) {
            throw new IllegalArgumentException("a compressed block ends early");
        }
        return plain;
    }

    private static int unpackElement(ByteBuffer in, byte[] plain, int at) {
        int first = in.get() & 0xFF;
        int upper = first >>> 2;
        return switch (first & 3) {
            case LITERAL -> {
                int length =
                        1 + (upper < LONGEST_SHORT_LITERAL ? upper : number(in, upper - LONGEST_SHORT_LITERAL + 1));
                in.get(plain, at, length);
                yield length;
            }
            case NEAR_COPY -> copy(plain, at, (upper >>> 3) << 8 | number(in, 1), 4 + (upper & 7));
            case COPY -> copy(plain, at, number(in, 2), upper + 1);
            default -> copy(plain, at, number(in, 4), upper + 1);
        };
    }

    private static int number(ByteBuffer in, int width) {
        int number = 0;
        for (int i = 0; i < width; i++) {
            number |= (in.get() & 0xFF) << (8 * i);
        }
        return number;
    }

    /** A copy may overlap what it produces. */
    private static int copy(byte[] plain, int at, int distance, int length) {
        if (distance <= 0) {
            throw new IllegalArgumentException("a copy has the distance " + distance);
        }
        for (int i = at; i < at + length; i++) {
            plain[i] = plain[i - distance];
        }
        return length;
    }

    /**
     * Greedy LZ77 in linear time: a table holds the last position of each hash of four bytes. The steps grow while nothing
     * matches, so bytes that cannot be compressed cost little.
     */
    static byte[] pack(byte[] plain) {
        Output out = new Output(plain.length).varint(plain.length);
        ByteBuffer words = ByteBuffer.wrap(plain).order(ByteOrder.LITTLE_ENDIAN);
        int[] seen = new int[1 << HASH_BITS];
        int done = 0;
        int at = 1;
        while (at <= plain.length - Integer.BYTES) {
            int slot = (words.getInt(at) * 0x9E3779B1) >>> (Integer.SIZE - HASH_BITS);
            int earlier = seen[slot];
            seen[slot] = at;
            if (at - earlier <= FARTHEST_COPY && words.getInt(earlier) == words.getInt(at)) {
                packLiteral(out, plain, done, at);
                at += packCopy(out, plain, earlier, at);
                done = at;
            } else {
                at += 1 + Math.min(32, (at - done) / 32);
            }
        }
        packLiteral(out, plain, done, plain.length);
        return out.toBytes();
    }

    private static void packLiteral(Output out, byte[] plain, int from, int end) {
        int length = end - from;
        if (length > LONGEST_SHORT_LITERAL) {
            int width = length <= 1 << 16 ? 2 : 4;
            out.fixed((LONGEST_SHORT_LITERAL - 1L + width) << 2, 1).fixed(length - 1L, width);
        } else if (length > 0) {
            out.fixed((length - 1L) << 2, 1);
        }
        out.raw(plain, from, length);
    }

    private static int packCopy(Output out, byte[] plain, int earlier, int at) {
        int most = Math.min(LONGEST_COPY, plain.length - at);
        int length = Integer.BYTES;
        while (length < most && plain[earlier + length] == plain[at + length]) {
            length++;
        }
        out.fixed((length - 1L) << 2 | COPY, 1).fixed((long) at - earlier, 2);
        return length;
    }
}
