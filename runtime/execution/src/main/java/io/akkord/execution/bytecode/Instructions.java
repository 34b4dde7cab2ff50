package io.akkord.execution.bytecode;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.function.IntFunction;
import java.util.function.IntUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Steps through the code of a method (JVM specification, chapter 6). */
final class Instructions {

    /** Is told of a field, method or call site by its place in the constant pool. */
    interface Visitor {
        void member(int constant, boolean writes);
    }

    /** Bytes of each instruction by its opcode, 64 a line; 0 where its operands say. */
    private static final String LENGTHS = "1111111111111111232332222211111111111111111111111111112222211111"
            + "1111111111111111111111111111111111111111111111111111111111111111"
            + "1111311111111111111111111333333333333333320011111133333335532311" + "3311043355";

    private static final int LDC = 18;
    private static final int LDC2_W = 20;
    private static final int IINC = 132;
    private static final int IFEQ = 153;
    private static final int JSR = 168;
    private static final int TABLESWITCH = 170;
    private static final int LOOKUPSWITCH = 171;
    private static final int GETSTATIC = 178;
    private static final int PUTSTATIC = 179;
    private static final int PUTFIELD = 181;
    private static final int INVOKEDYNAMIC = 186;
    private static final int NEW = 187;
    private static final int ANEWARRAY = 189;
    private static final int CHECKCAST = 192;
    private static final int INSTANCEOF = 193;
    private static final int WIDE = 196;
    private static final int MULTIANEWARRAY = 197;
    private static final int IFNULL = 198;
    private static final int GOTO_W = 200;

    private Instructions() {}

    static void forEachMember(byte[] body, Visitor visitor) {
        ByteBuffer code = ByteBuffer.wrap(body);
        for (int at = 0; at < body.length; at = next(code, at)) {
            int opcode = Byte.toUnsignedInt(code.get(at));
            if (opcode >= GETSTATIC && opcode <= INVOKEDYNAMIC) {
                visitor.member(code.getChar(at + 1), opcode == PUTSTATIC || opcode == PUTFIELD);
            }
        }
    }

    /** The offset of each instruction. */
    static int[] starts(ByteBuffer code) {
        return IntStream.iterate(0, at -> at < code.limit(), at -> next(code, at))
                .toArray();
    }

    /** Turns an offset into the number of its instruction. */
    static IntUnaryOperator places(ByteBuffer code, int[] starts) {
        return at -> at == code.limit() ? starts.length : Arrays.binarySearch(starts, at);
    }

    /**
     * A method as text that stays the same when other parts of its class change. These move its constants, and thereby the
     * lengths of its instructions, so constants are spelled out and jumps count instructions.
     */
    static String text(ClassFile.Method method, IntFunction<String> constants) {
        ByteBuffer code = ByteBuffer.wrap(method.code());
        int[] starts = starts(code);
        IntUnaryOperator places = places(code, starts);
        StringBuilder text = new StringBuilder(method.descriptor());
        for (int at : starts) {
            text.append('\n').append(text(code, at, constants, places));
        }
        int[] handlers = method.handlers();
        for (int i = 0; i < handlers.length; i++) {
            text.append(' ')
                    .append(i % 4 == 3 ? constants.apply(handlers[i]) : String.valueOf(places.applyAsInt(handlers[i])));
        }
        return text.toString();
    }

    private static String text(ByteBuffer code, int at, IntFunction<String> constants, IntUnaryOperator places) {
        int opcode = Byte.toUnsignedInt(code.get(at));
        if (opcode >= LDC && opcode <= LDC2_W) {
            return "ldc "
                    + constants.apply(opcode == LDC ? Byte.toUnsignedInt(code.get(at + 1)) : code.getChar(at + 1));
        }
        if ((opcode >= GETSTATIC && opcode <= NEW)
                || opcode == ANEWARRAY
                || opcode == CHECKCAST
                || opcode == INSTANCEOF
                || opcode == MULTIANEWARRAY) {
            return opcode + " " + constants.apply(code.getChar(at + 1)) + hex(code, at + 3, next(code, at));
        }
        if ((opcode >= IFEQ && opcode <= JSR) || opcode >= IFNULL) {
            return opcode + " "
                    + places.applyAsInt(at + (opcode >= GOTO_W ? code.getInt(at + 1) : code.getShort(at + 1)));
        }
        return opcode == TABLESWITCH || opcode == LOOKUPSWITCH
                ? switchText(code, at, places)
                : hex(code, at, next(code, at));
    }

    /** Its words are the default jump, then the bounds and the jumps of a table, or the size and the pairs of a lookup. */
    private static String switchText(ByteBuffer code, int at, IntUnaryOperator places) {
        boolean isTable = Byte.toUnsignedInt(code.get(at)) == TABLESWITCH;
        int first = (at + 4) & ~3;
        return IntStream.range(0, (next(code, at) - first) / 4)
                .map(word -> {
                    int value = code.getInt(first + 4 * word);
                    boolean isJump = word == 0 || (word >= 3 && (isTable || word % 2 == 1));
                    return isJump ? places.applyAsInt(at + value) : value;
                })
                .mapToObj(String::valueOf)
                .collect(Collectors.joining(" ", isTable ? "table " : "lookup ", ""));
    }

    private static String hex(ByteBuffer code, int from, int to) {
        byte[] bytes = new byte[to - from];
        code.get(from, bytes);
        return HexFormat.of().formatHex(bytes);
    }

    private static int next(ByteBuffer code, int at) {
        int opcode = Byte.toUnsignedInt(code.get(at));
        int aligned = (at + 4) & ~3;
        return switch (opcode) {
            case TABLESWITCH -> aligned + 12 + 4 * (code.getInt(aligned + 8) - code.getInt(aligned + 4) + 1);
            case LOOKUPSWITCH -> aligned + 8 + 8 * code.getInt(aligned + 4);
            case WIDE -> at + (Byte.toUnsignedInt(code.get(at + 1)) == IINC ? 6 : 4);
            default -> at + LENGTHS.charAt(opcode) - '0';
        };
    }
}
