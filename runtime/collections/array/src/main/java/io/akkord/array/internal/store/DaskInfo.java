package io.akkord.array.internal.store;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads the chunks of a stack from the file in which Dask describes it. That is a pickled dictionary, of which only the
 * first value is needed: a tuple with a tuple of lengths for each axis. Nothing of the pickle is executed.
 */
public final class DaskInfo {

    public static final String NAME = "info";

    private static final String FIRST_KEY = "chunks";
    private static final Object MARK = new Object();

    private final ByteBuffer pickle;
    private final List<Object> stack = new ArrayList<>();

    /** The dictionary and its first key come before the tuples. */
    private final List<Object> memo = new ArrayList<>(List.of(MARK));

    private DaskInfo(ByteBuffer pickle) {
        this.pickle = pickle;
    }

    /** Returns the lengths of the chunks along each axis. */
    public static int[][] chunks(ArrayFile file) {
        try (InputStream in = file.stream()) {
            byte[] bytes = in.readAllBytes();
            int key = new String(bytes, ISO_8859_1).indexOf(FIRST_KEY);
            return new DaskInfo(ByteBuffer.wrap(bytes)
                            .order(ByteOrder.LITTLE_ENDIAN)
                            .position(key))
                    .firstValue().stream()
                            .map(axis -> ((List<?>) axis)
                                    .stream().mapToInt(Integer.class::cast).toArray())
                            .toArray(int[][]::new);
        } catch (IOException e) {
            throw file.failed("read", e);
        } catch (RuntimeException e) {
            throw new IllegalArgumentException(
                    file
                            + " does not describe a stack as Dask does, so the axis of the stack is unknown; open the files"
                            + " with NumpyFiles.stack, or each with npy and join them with Create.concatenate",
                    e);
        }
    }

    /** The cases are the opcodes of Python's module pickletools. */
    private List<?> firstValue() {
        pickle.position(pickle.position() + FIRST_KEY.length());
        stack.add(FIRST_KEY);
        while (true) {
            int opcode = Byte.toUnsignedInt(pickle.get());
            switch (opcode) {
                case 'K' -> stack.add(Byte.toUnsignedInt(pickle.get()));
                case 'M' -> stack.add(Short.toUnsignedInt(pickle.getShort()));
                case 'J' -> stack.add(pickle.getInt());
                case '(' -> stack.add(MARK);
                case 't' -> {
                    tuple(stack.size() - stack.lastIndexOf(MARK) - 1);
                    stack.remove(stack.size() - 2);
                }
                case 0x85, 0x86, 0x87 -> tuple(opcode - 0x84);
                case 0x94 -> memo.add(stack.getLast());
                case 'q' -> memo.add(pickle.get(), stack.getLast());
                case 'h' -> stack.add(memo.get(pickle.get()));
                case 0x95 -> pickle.getLong();
                case 0x8c, 'X' -> {
                    return (List<?>) stack.get(1);
                }
                default -> throw new IllegalArgumentException("unknown opcode " + opcode);
            }
        }
    }

    private void tuple(int length) {
        List<Object> top = stack.subList(stack.size() - length, stack.size());
        List<Object> tuple = List.copyOf(top);
        top.clear();
        stack.add(tuple);
    }
}
