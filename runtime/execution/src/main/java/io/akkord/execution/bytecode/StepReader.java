package io.akkord.execution.bytecode;

import io.akkord.execution.bytecode.ClassFile.CallSite;
import io.akkord.execution.bytecode.ClassFile.Member;
import io.akkord.execution.bytecode.Step.Constant;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntUnaryOperator;

/** Decodes the instructions of a method into steps. The numbers are the opcodes of the JVM specification, chapter 7. */
final class StepReader {

    /** From {@code aconst_null} to {@code dconst_1}. */
    private static final List<Object> CONSTANTS = List.of(
            Constant.Special.NULL,
            -1,
            0,
            1,
            2,
            3,
            4,
            5,
            0L,
            1L,
            Float.floatToIntBits(0),
            Float.floatToIntBits(1),
            Float.floatToIntBits(2),
            Double.doubleToLongBits(0),
            Double.doubleToLongBits(1));

    /** From {@code pop} to {@code swap}: the number of popped words, and then those that are pushed. */
    private static final List<String> SHUFFLES =
            List.of("1", "2", "100", "2101", "32012", "20101", "312012", "4230123", "210");

    /** The words that the instructions from {@code iadd} to {@code dcmpg} pop and push. */
    private static final String POPS =
            "2424".repeat(5) + "1212" + "232323" + "242424" + "0" + "111222111222111" + "42244";

    private static final String PUSHES = "1212".repeat(6) + "121212" + "121212" + "0" + "212112122121111" + "11111";

    /** The words of an int, a long, a float, a double, a reference, a byte, a char and a short. */
    private static final String WORDS = "12121111";

    private static final Set<Integer> DIVISIONS = Set.of(108, 109, 112, 113);
    private static final List<String> TESTS = List.of("==", "<", ">");

    private final ClassFile file;
    private final ByteBuffer code;
    private final IntUnaryOperator places;

    private StepReader(ClassFile file, ByteBuffer code, IntUnaryOperator places) {
        this.file = file;
        this.code = code;
        this.places = places;
    }

    /** @throws UnusualCodeException if the method has a subroutine */
    static Steps read(ClassFile file, ClassFile.Method method) {
        ByteBuffer code = ByteBuffer.wrap(method.code());
        int[] starts = Instructions.starts(code);
        IntUnaryOperator places = Instructions.places(code, starts);
        List<Steps.Handler> handlers = new ArrayList<>();
        int[] table = method.handlers();
        for (int i = 0; i < table.length; i += 4) {
            handlers.add(new Steps.Handler(
                    places.applyAsInt(table[i]),
                    places.applyAsInt(table[i + 1]),
                    places.applyAsInt(table[i + 2]),
                    table[i + 3] == 0 ? "java/lang/Throwable" : file.nameOf(table[i + 3])));
        }
        return new Steps(
                Arrays.stream(starts)
                        .mapToObj(new StepReader(file, code, places)::step)
                        .toList(),
                handlers);
    }

    private Step step(int at) {
        int opcode = unsigned(at);
        if (opcode <= 20) {
            return opcode == 0 ? Step.Shuffle.NOTHING : constant(opcode, at);
        } else if (opcode <= 86) {
            return loadOrStore(opcode, at);
        } else if (opcode <= 95) {
            List<Integer> digits = SHUFFLES.get(opcode - 87)
                    .chars()
                    .mapToObj(digit -> digit - '0')
                    .toList();
            return new Step.Shuffle(digits.get(0), digits.subList(1, digits.size()));
        } else if (opcode == 132) {
            return new Step.Increment(unsigned(at + 1), code.get(at + 2));
        } else if (opcode <= 152) {
            return new Step.Compute(
                    String.valueOf(opcode),
                    digit(POPS, opcode - 96),
                    digit(PUSHES, opcode - 96),
                    DIVISIONS.contains(opcode));
        }
        return opcode <= 177 || opcode >= 198 ? control(opcode, at) : onObjects(opcode, at);
    }

    private Step constant(int opcode, int at) {
        if (opcode <= 15) {
            Object value = CONSTANTS.get(opcode - 1);
            return new Constant(value, value instanceof Long ? 2 : 1);
        } else if (opcode <= 17) {
            return new Constant(opcode == 16 ? (int) code.get(at + 1) : (int) code.getShort(at + 1), 1);
        }
        int constant = opcode == 18 ? unsigned(at + 1) : code.getChar(at + 1);
        int words = opcode == 20 ? 2 : 1;
        return file.literal(constant)
                .<Step>map(value -> new Constant(value, words))
                .orElseGet(() -> new Step.Resolve(constant, words));
    }

    private Step loadOrStore(int opcode, int at) {
        boolean loads = opcode < 54;
        int form = opcode - (loads ? 21 : 54);
        if (form >= 25) {
            int words = digit(WORDS, form - 25);
            return new Step.Compute(String.valueOf(opcode), loads ? 2 : 2 + words, loads ? words : 0, true);
        }
        return form < 5 ? local(loads, form, unsigned(at + 1)) : local(loads, (form - 5) / 4, (form - 5) % 4);
    }

    private static Step local(boolean loads, int type, int local) {
        return loads ? new Step.Load(local, digit(WORDS, type)) : new Step.Store(local, digit(WORDS, type));
    }

    private Step control(int opcode, int at) {
        return switch (opcode) {
            case 153, 154, 155, 156, 157, 158 -> branch(opcode - 153, List.of(Constant.ZERO), at);
            case 159, 160, 161, 162, 163, 164 -> branch(opcode - 159, List.of(), at);
            case 165, 166 -> branch(opcode - 165, List.of(), at);
            case 198, 199 -> branch(opcode - 198, List.of(Constant.NULL), at);
            case 167 -> new Step.Jump(places.applyAsInt(at + code.getShort(at + 1)));
            case 200 -> new Step.Jump(places.applyAsInt(at + code.getInt(at + 1)));
            case 170, 171 -> cases(opcode == 170, at);
            case 172, 173, 174, 175, 176 -> new Step.Exit(false, digit(WORDS, opcode - 172));
            case 177 -> new Step.Exit(false, 0);
            default -> throw new UnusualCodeException();
        };
    }

    /** Each test is followed by its negation. */
    private Step branch(int test, List<Constant> against, int at) {
        return new Step.Branch(
                TESTS.get(test / 2), against, test % 2 == 1, places.applyAsInt(at + code.getShort(at + 1)));
    }

    private Step cases(boolean isTable, int at) {
        int first = (at + 4) & ~3;
        int count = isTable ? code.getInt(first + 8) - code.getInt(first + 4) + 1 : code.getInt(first + 4);
        SortedMap<String, Integer> cases = new TreeMap<>();
        for (int i = 0; i < count; i++) {
            int key = isTable ? code.getInt(first + 4) + i : code.getInt(first + 8 + 8 * i);
            cases.put(String.valueOf(key), places.applyAsInt(at + code.getInt(first + 12 + (isTable ? 4 : 8) * i)));
        }
        return new Step.Switch(cases, places.applyAsInt(at + code.getInt(first)));
    }

    private Step onObjects(int opcode, int at) {
        return switch (opcode) {
            case 178, 179, 180, 181 -> field(opcode, file.member(code.getChar(at + 1)));
            case 182, 185 -> call("virtual", 1, at);
            case 183 -> call("special", 1, at);
            case 184 -> call("static", 0, at);
            case 186 -> dynamic(file.callSite(code.getChar(at + 1)));
            case 187 -> Steps.creation(file.nameOf(code.getChar(at + 1)));
            case 188 -> new Step.Compute("188 " + unsigned(at + 1), 1, 1, true);
            case 189, 192, 193 -> new Step.Compute(opcode + " " + file.nameOf(code.getChar(at + 1)), 1, 1, true);
            case 190 -> new Step.Compute("190", 1, 1, true);
            case 191 -> new Step.Exit(true, 1);
            case 194, 195 -> new Step.Compute(String.valueOf(opcode), 1, 0, true);
            case 196 -> wide(unsigned(at + 1), code.getChar(at + 2), at);
            default -> new Step.Compute("197 " + file.nameOf(code.getChar(at + 1)), unsigned(at + 3), 1, true);
        };
    }

    private static Step field(int opcode, Member field) {
        int words = Descriptors.words(field.descriptor());
        int receiver = opcode >= 180 ? 1 : 0;
        return opcode % 2 == 0
                ? new Step.Access("get", field, receiver, words)
                : new Step.Access("put", field, receiver + words, 0);
    }

    private Step call(String how, int receiver, int at) {
        Member method = file.member(code.getChar(at + 1));
        return new Step.Access(
                how,
                method,
                receiver + Descriptors.argumentWords(method.descriptor()),
                Descriptors.resultWords(method.descriptor()));
    }

    private static Step dynamic(CallSite site) {
        return new Step.Dynamic(
                site, Descriptors.argumentWords(site.descriptor()), Descriptors.resultWords(site.descriptor()));
    }

    private Step wide(int opcode, int local, int at) {
        return switch (opcode) {
            case 21, 22, 23, 24, 25 -> local(true, opcode - 21, local);
            case 54, 55, 56, 57, 58 -> local(false, opcode - 54, local);
            case 132 -> new Step.Increment(local, code.getShort(at + 4));
            default -> throw new UnusualCodeException();
        };
    }

    private int unsigned(int at) {
        return Byte.toUnsignedInt(code.get(at));
    }

    private static int digit(String digits, int place) {
        return digits.charAt(place) - '0';
    }
}
