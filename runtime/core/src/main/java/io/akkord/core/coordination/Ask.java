package io.akkord.core.coordination;

import io.akkord.api.Limit;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * One thing that a process wants.
 *
 * @param name of the variable or queue
 * @param value encoded; empty for none
 * @param expected what a {@link Kind#SWAP} must find; for a {@link Kind#PERMIT}, its encoded {@link Precedence}
 * @param fence token of a lock that must be held; 0 for none
 * @param needs places that are given all at once or not at all
 */
public record Ask(Kind kind, String name, byte[] value, byte[] expected, long fence, List<Need> needs) {

    /** Of one encoded value. */
    public static final int MOST_BYTES = 16 * 1024;

    /** What a record takes in a message beside its texts and values, at most. */
    private static final int OVERHEAD = 128;

    public enum Kind {
        PERMIT,
        LOCK,
        READ,
        /** Reads a variable when it has a value. */
        AWAIT,
        WRITE,
        SWAP,
        PUT,
        /** Puts an item that was taken, also if another one has its room by now. */
        PUT_BACK,
        TAKE,
        COUNT,
        /** Takes an item that returns to its queue unless the ask reaches {@link Phase#ENDED}. */
        BORROW;

        /** Whether a grant stays until it is not asked for any more. */
        boolean holds() {
            return this == PERMIT || this == LOCK || this == BORROW;
        }

        boolean mayWait() {
            return holds() || this == AWAIT || this == TAKE;
        }

        boolean changes() {
            return this == WRITE || this == SWAP || this == PUT || this == PUT_BACK || takes();
        }

        public boolean takes() {
            return this == TAKE || this == BORROW;
        }
    }

    public static Ask permit(List<Limit> limits) {
        return places(Kind.PERMIT, limits.stream().map(Need::of).toList());
    }

    public static Ask permit(List<Limit> limits, Precedence precedence) {
        return permit(limits).expecting(precedence.encode());
    }

    Precedence precedence() {
        return kind == Kind.PERMIT ? Precedence.decode(expected) : Precedence.NONE;
    }

    public static Ask lock(String name) {
        return places(Kind.LOCK, List.of(new Need("lock " + name, 1, 0)));
    }

    /** @param queue its name with its kind before it */
    public static Ask borrow(String queue) {
        return new Ask(Kind.BORROW, queue, new byte[0], new byte[0], 0, List.of(new Need(queue, Integer.MAX_VALUE, 0)));
    }

    private static Ask places(Kind kind, List<Need> needs) {
        return new Ask(kind, "", new byte[0], new byte[0], 0, needs);
    }

    public static Ask of(Kind kind, String name) {
        return new Ask(kind, name, new byte[0], new byte[0], 0, List.of());
    }

    public Ask with(byte[] encoded) {
        return new Ask(kind, name, encoded, expected, fence, needs);
    }

    public Ask expecting(byte[] encoded) {
        return new Ask(kind, name, value, encoded, fence, needs);
    }

    public Ask under(long token) {
        return new Ask(kind, name, value, expected, token, needs);
    }

    int messageBytes() {
        return bytesWith(name)
                + value.length
                + expected.length
                + needs.stream().mapToInt(need -> bytesWith(need.counter())).sum();
    }

    private static int bytesWith(String text) {
        return OVERHEAD + text.getBytes(StandardCharsets.UTF_8).length;
    }
}
