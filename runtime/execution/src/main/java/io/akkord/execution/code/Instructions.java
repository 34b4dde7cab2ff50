package io.akkord.execution.code;

import java.nio.ByteBuffer;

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

    private static final int IINC = 132;
    private static final int TABLESWITCH = 170;
    private static final int LOOKUPSWITCH = 171;
    private static final int GETSTATIC = 178;
    private static final int PUTSTATIC = 179;
    private static final int PUTFIELD = 181;
    private static final int INVOKEDYNAMIC = 186;
    private static final int WIDE = 196;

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
